// The names that a program can use, for the editor's completion. docs/program.md describes them in full, and
// globals.d.ts has their types.

/** @type {{ name: string, signature: string, summary: string }[]} */
export const API = [
  ["me", 'This server\'s name, such as "n1".'],
  ["servers", "The names of all servers, including this one."],
  ["others", "The names of the other servers."],
  ["majority", "The smallest number of servers that is more than half of the cluster."],
  ["persistent(initial)", "Returns the disk: an object that survives a crash. It starts as `initial`."],
  ["on(kind, (message, from) => {})", "Handles messages of this kind."],
  ["onTimer(name, () => {})", "Runs when the timer with this name fires."],
  ["onRequest((command) => {})", "Handles a client's command."],
  ["send(to, kind, message)", "Sends a copy of the message to one server."],
  ["broadcast(kind, message)", "Sends a copy of the message to all other servers."],
  ["setTimer(name, min, max)", "Starts or restarts a timer. It fires once, after `min` to `max` ms."],
  ["cancelTimer(name)", "Stops a timer if it is running."],
  ["apply(index, command)", "Executes a command on this server's key-value store and returns the result."],
  ["read(command)", "Returns the value of the command's key in this server's store, or null."],
  ["reply(command, result)", "Sends the result to the command's client."],
  ["redirect(command, server)", "Tells the command's client to try another server. Pass null if unknown."],
  ["console.log(...values)", "Prints values to the console, and beside the line as you step."],
].map(([signature, summary]) => ({ name: signature.split("(")[0], signature, summary }));
