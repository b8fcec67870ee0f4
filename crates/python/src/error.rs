//! Turns the library's errors into the package's exceptions.

use pyo3::prelude::*;

use crate::job::Lang;

pyo3::import_exception!(saylau, Error);
pyo3::import_exception!(saylau, Question);

/// A possible answer to a question.
#[pyclass(frozen, module = "saylau")]
pub(crate) struct Answer {
    pub answer: saylau::Answer,
    /// What the answer says.
    #[pyo3(get)]
    meaning: String,
}

#[pymethods]
impl Answer {
    /// The options that the answer sets, each as its name and its value.
    #[getter]
    fn options(&self) -> Vec<(String, &str)> {
        self.answer.options().map(|(name, value)| (name.replace('-', "_"), value)).collect()
    }

    /// Whether the answer can be passed as it is. Otherwise, pass its options with your own value for the placeholder.
    #[getter]
    fn is_complete(&self) -> bool {
        self.answer.is_complete()
    }

    fn __repr__(&self) -> String {
        let options = self.options().into_iter().map(|(name, value)| format!("{name}={value:?}"));
        format!("<Answer {}: {}>", options.collect::<Vec<_>>().join(", "), self.meaning)
    }
}

/// Returns `saylau.Question` for the first question of `error`, or `saylau.Error` if it has none.
pub(crate) fn raise(error: &saylau::Error, Lang(language): Lang) -> PyErr {
    let Some(question) = error.questions().first() else { return Error::new_err(error.text(language)) };
    let answer =
        |answer: &saylau::Answer| Answer { answer: answer.clone(), meaning: answer.meaning(language).to_owned() };
    let answers: Vec<Answer> = question.answers().iter().map(answer).collect();
    // Without answers, the error's own text says what to do.
    let text = if answers.is_empty() { error.text(language) } else { question.text(language).to_owned() };
    Question::new_err((text, answers, question.choose(), question.check().map(str::to_owned)))
}
