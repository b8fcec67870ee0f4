//! No result names a voter or quotes a comment.

use std::fs;

use super::election::{CLUB, Election, PRESIDENT, numbered};

#[test]
fn result_omits_voters_and_folder_is_marked_private() {
    let rows = (0..24).map(|at| {
        format!(
            "{},{}\n",
            if at % 3 == 0 { format!("v{at}@club.example") } else { String::new() },
            ["Ash", "Ash", "Beech", "Ash"][at % 4]
        )
    });
    let election = Election::with_ballots(&["Contact,Choice\n".to_owned()].into_iter().chain(rows).collect::<String>());
    #[cfg(unix)]
    let mode = {
        use std::os::unix::fs::PermissionsExt;
        fs::set_permissions(election.folder.path().join("b.csv"), fs::Permissions::from_mode(0o600)).unwrap();
        || fs::metadata(election.folder.path().join("o-election/b.csv")).unwrap().permissions().mode() & 0o777
    };
    election.expect_exit(
        0,
        &["b.csv", &PRESIDENT.join(" ")],
        &["@headline-president(option=Ash)", "@folder-reveals-voters()"],
    );
    for file in ["record.json", "results.csv", "findings.csv", "report.html"] {
        assert!(!election.read(&format!("o/{file}")).contains("@club"), "{file}");
    }
    #[cfg(unix)]
    assert_eq!(mode(), 0o600);
}

#[test]
fn warnings_omit_comments() {
    let rows = [(3, "Ash,"), (2, "Beech,"), (2, "Ash,Call me after six")];
    let election = Election::with_ballots(&numbered("choice,Your feedback", &rows));
    election.expect_exit(0, &["b.csv", &CLUB.join(" ")], &["Ash 5 "]);
    assert!(!election.read("o/report.html").contains("Call me"));
}
