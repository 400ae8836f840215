// Stands in for Write your own in the single-file build. The editor, the interpreter and their engine would
// add about half to the file's size, so this view leads to the hosted site instead, keeping any program link.

const link = document.querySelector("#front a.go");
if (link) link.hash = location.hash;
