//! The headings that are recognised, and the columns that they select.
//!
//! A variant depends on the column that identifies its student, so a list that could be read must always be
//! read in the same way. The standard headings therefore take precedence, and new ones belong in the `OTHER_`
//! lists. All of them are in the form that [`key`] returns.

use unicode_normalization::UnicodeNormalization as _;

const NAME: &[&str] = &["name", "fullname", "student", "studentname", "yourname"];
const FIRST_NAME: &[&str] = &["firstname", "givenname", "forename"];
const LAST_NAME: &[&str] = &["lastname", "surname", "familyname"];
const ID: &[&str] = &["studentid", "studentnumber", "idnumber", "id", "username", "email", "emailaddress"];
const LINK: &[&str] = &["link", "url", "solution", "submission"];

const OTHER_NAME: &[&str] = &[
    "names",
    "students",
    "studentnames",
    "namestudent",
    "firstlastname",
    "participant",
    "participants",
    "pupil",
    "learner",
    "vollstandigername",
    "teilnehmer",
    "teilnehmerin",
    "studierende",
    "nomcomplet",
    "nom",
    "etudiant",
    "nombrecompleto",
    "nombre",
    "estudiante",
    "alumno",
    "nomecompleto",
    "nome",
    "naam",
];
const OTHER_FIRST_NAME: &[&str] =
    &["first", "firstnames", "givennames", "vorname", "prenom", "nombre", "nombres", "nome", "voornaam"];
const OTHER_LAST_NAME: &[&str] = &[
    "last",
    "nachname",
    "familienname",
    "nomdefamille",
    "apellido",
    "apellidos",
    "cognome",
    "sobrenome",
    "achternaam",
];
const OTHER_ID: &[&str] = &[
    "studentno",
    "studentidnumber",
    "sisuserid",
    "sisloginid",
    "matriculationnumber",
    "matrikelnummer",
    "matrikelnr",
    "idnummer",
    "emailadresse",
];

/// The headings of first names next to which a plain "name" means the last name.
const FIRST_AND_NAME: [(&[&str], &[&str]); 3] =
    [(FIRST_NAME, NAME), (&["vorname", "first"], &["name"]), (&["prenom"], &["nom"])];

/// The words that start a form's question, as in "What is your name?".
const QUESTION_WORDS: &[&str] = &["what", "is", "s", "please", "enter", "type", "paste", "your", "the"];
/// The words that don't change a heading's meaning, as in "Name of student".
const FILLER_WORDS: &[&str] = &["s", "of", "and", "here"];

/// Reduces a cell to lowercase letters and digits without accents.
pub(crate) fn key(text: &str) -> String {
    text.to_lowercase().nfd().filter(|c| c.is_alphanumeric()).collect()
}

/// Returns the key of what a question asks for, ignoring any explanation in brackets.
fn subject(text: &str) -> String {
    let question = text.split(['(', '[', '\n']).next().unwrap_or_default();
    let words = question.split(|c: char| !c.is_alphanumeric()).map(key);
    let words = words.skip_while(|word| word.is_empty() || QUESTION_WORDS.contains(&word.as_str()));
    words.filter(|word| !FILLER_WORDS.contains(&word.as_str())).collect()
}

/// The cells of a row, read as headings.
pub(crate) struct Headings {
    pub(crate) keys: Vec<String>,
    subjects: Vec<String>,
}

impl Headings {
    pub(crate) fn of(cells: &[impl AsRef<str>]) -> Headings {
        Headings {
            keys: cells.iter().map(|cell| key(cell.as_ref())).collect(),
            subjects: cells.iter().map(|cell| subject(cell.as_ref())).collect(),
        }
    }

    /// Returns the column with exactly this heading.
    pub(crate) fn column(&self, heading: &str) -> Option<usize> {
        let wanted = key(heading);
        self.keys.iter().position(|own| *own == wanted)
    }

    /// Returns the columns that have one of these headings, in the order of `headings`.
    fn exact(&self, headings: &[&str]) -> Vec<usize> {
        headings.iter().filter_map(|heading| self.column(heading)).collect()
    }

    /// Like [`Headings::exact`], but followed by the columns that ask for one of these or the `others`.
    fn loose(&self, headings: &[&str], others: &[&str]) -> Vec<usize> {
        let asking = |heading: &&str| self.subjects.iter().position(|own| own == heading);
        self.exact(headings).into_iter().chain(headings.iter().chain(others).filter_map(asking)).collect()
    }

    /// Returns the columns whose standard headings identify a student.
    fn standard(&self) -> Vec<usize> {
        self.exact(&[FIRST_NAME, NAME, LAST_NAME, ID].concat())
    }

    pub(crate) fn has_standard(&self) -> bool {
        !self.standard().is_empty()
    }

    /// Returns the number of columns with a recognised heading.
    pub(crate) fn known(&self) -> usize {
        let all =
            [NAME, FIRST_NAME, LAST_NAME, ID, LINK, OTHER_NAME, OTHER_FIRST_NAME, OTHER_LAST_NAME, OTHER_ID]
                .concat();
        self.subjects.iter().filter(|subject| all.contains(&subject.as_str())).count()
    }

    /// Returns the column that is headed as holding the links.
    pub(crate) fn link(&self) -> Option<usize> {
        let find = |headings: &[String]| headings.iter().position(|own| LINK.contains(&own.as_str()));
        find(&self.keys).or_else(|| find(&self.subjects))
    }

    /// Returns true if there is at most one column besides the links, which must then hold the names.
    pub(crate) fn is_name_and_link(&self) -> bool {
        self.link().is_some() && self.keys.iter().filter(|key| !key.is_empty()).count() <= 2
    }

    /// Returns the columns of the first and the last name.
    fn name_parts(&self) -> Option<(usize, usize)> {
        let pair = |firsts: Vec<usize>, lasts: Vec<usize>| Some((*firsts.first()?, *lasts.first()?));
        pair(self.loose(FIRST_NAME, OTHER_FIRST_NAME), self.loose(LAST_NAME, OTHER_LAST_NAME)).or_else(|| {
            FIRST_AND_NAME.iter().find_map(|(first, name)| pair(self.exact(first), self.exact(name)))
        })
    }

    /// Returns each set of columns that identifies a student, starting with the preferred one.
    pub(crate) fn identities(&self) -> Vec<Vec<usize>> {
        let standard = self.standard();
        let others = [self.loose(NAME, OTHER_NAME), self.loose(ID, OTHER_ID)].concat();
        let mut identities: Vec<Vec<usize>> =
            standard.iter().chain(&others).map(|column| vec![*column]).collect();

        if let Some((first, last)) = self.name_parts() {
            // The full name replaces a preferred column that only holds half of it.
            let is_preferred = standard.first().is_none_or(|column| [first, last].contains(column));
            identities.insert(if is_preferred { 0 } else { standard.len() }, vec![first, last]);
        }
        identities
    }
}
