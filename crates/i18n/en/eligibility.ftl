# Who may be elected and why. Keys and values are those of saylau_tally::law::eligibility.

eligibility-heading-president = Election of the President, { $date }
eligibility-heading-senate = Election of senators, { $date }
eligibility-heading-majilis = Election of the Majilis, { $date }
eligibility-heading-maslikhat = Election of a maslikhat, { $date }
eligibility-heading-voter = Voters on { $date }
eligibility-heading-judge = Judges on { $date }
eligible-eligible = eligible
eligible-not-eligible = not eligible
eligible-cannot-be-established = cannot be established
eligible-wording-not-held = the wording in force on that day is not available
eligible-summary = Of { $all } { $all-plural ->
        [one] person
       *[other] people
    }, { $eligible } { $eligible-plural ->
        [one] is
       *[other] are
    } eligible and { $not } { $not-plural ->
        [one] is
       *[other] are
    } not; for { $unknown } it cannot be established.
voter-eligible = may vote
voter-not-eligible = may not vote
voter-cannot-be-established = cannot be established
voter-wording-not-held = the wording in force on that day is not available
voter-summary = Of { $all } { $all-plural ->
        [one] person
       *[other] people
    }, { $eligible } may vote and { $not } may not; for { $unknown } it cannot be established.

step-requirement-met = Met: { $requirement }.
step-requirement-not-met = Not met: { $requirement }.
step-requirement-unknown = Cannot be established: { $requirement }. Missing: { $fields }.
step-age-reached = The law requires { $years } { $years-plural ->
        [one] year
       *[other] years
    } of age. Counted from { $since }, complete on { $complete }; the day asked about is { $on }: reached.
step-age-not-reached = The law requires { $years } { $years-plural ->
        [one] year
       *[other] years
    } of age. Counted from { $since }, complete on { $complete }; the day asked about is { $on }: not reached.
step-citizenship-reached = The law requires { $years } { $years-plural ->
        [one] year
       *[other] years
    } of citizenship. Counted from { $since }, complete on { $complete }; the election is on { $on }: reached.
step-citizenship-not-reached = The law requires { $years } { $years-plural ->
        [one] year
       *[other] years
    } of citizenship. Counted from { $since }, complete on { $complete }; the election is on { $on }: not reached.
step-residence-reached = The law requires { $years } { $years-plural ->
        [one] year
       *[other] years
    } of residence in Kazakhstan. Counted from { $since }, complete on { $complete }; the election is on { $on }: reached.
step-residence-not-reached = The law requires { $years } { $years-plural ->
        [one] year
       *[other] years
    } of residence in Kazakhstan. Counted from { $since }, complete on { $complete }; the election is on { $on }: not reached.
step-region-reached = The law requires { $years } { $years-plural ->
        [one] year
       *[other] years
    } of permanent residence in the region. Counted from { $since }, complete on { $complete }; the election is on { $on }: reached.
step-region-not-reached = The law requires { $years } { $years-plural ->
        [one] year
       *[other] years
    } of permanent residence in the region. Counted from { $since }, complete on { $complete }; the election is on { $on }: not reached.
step-region-differs = Lives in { $region } and stands in { $stands_in }: not the same region.
step-lived-years-enough = Has lived in Kazakhstan for { $lived } { $lived-plural ->
        [one] year
       *[other] years
    }; the law requires at least { $years }. Enough.
step-lived-years-too-few = Has lived in Kazakhstan for { $lived } { $lived-plural ->
        [one] year
       *[other] years
    }; the law requires at least { $years }. Too few.
step-terms-below-limit = Elected { $terms } { $terms-plural ->
        [one] time
       *[other] times
    } in a row; the limit is { $limit }. Allowed.
step-terms-at-limit = Elected { $terms } { $terms-plural ->
        [one] time
       *[other] times
    } in a row; the limit is { $limit }. Not allowed.
step-service-enough = Has served { $served_years } { $served_years-plural ->
        [one] year
       *[other] years
    } and { $served_months } { $served_months-plural ->
        [one] month
       *[other] months
    }; the law requires at least { $years } { $years-plural ->
        [one] year
       *[other] years
    }. Enough.
step-service-too-short = Has served { $served_years } { $served_years-plural ->
        [one] year
       *[other] years
    } and { $served_months } { $served_months-plural ->
        [one] month
       *[other] months
    }; the law requires at least { $years } { $years-plural ->
        [one] year
       *[other] years
    }. Too short.

step-birthday-on-the-day = The age of { $years } is reached on the very day of the election; born on { $birth }. The whole birthday counts.
step-leap-day-birthday = Born on 29 February, { $birth }: the age of { $years } is reached on 28 February of this year.
step-offices-not-known = The offices held are not known: their compatibility with a mandate is not checked.
step-corruption-not-known = It is not known whether a court found the person guilty of corruption: that bar is not checked.
step-other-citizenship = Has the citizenship of another state too. It is not recognized: before the law of the Republic the person is its citizen alone. Whether the citizenship of the Republic was lost by it is for the law on citizenship to say.
step-office-to-give-up = To be given up if elected: { $office }.
step-party-membership-barred = Must not belong to a political party: { $office }.

word-requirement-citizen = a citizen of the Republic
word-requirement-not-incapable = not judged incapable by a court
word-requirement-not-confined = not in confinement on a court's sentence
word-requirement-no-conviction = no conviction that is neither spent nor lifted
word-requirement-no-corruption = not found guilty of corruption by a court
word-requirement-public-service = length of public service
word-requirement-no-earlier-term = not yet elected for the single term
word-requirement-resident-for = years of residence in Kazakhstan up to the election
word-requirement-citizen-by-birth = a citizen by birth
word-requirement-citizen-for = years of citizenship
word-requirement-age = age
word-requirement-state-language = perfect command of the state language
word-requirement-lived-in-kazakhstan = years lived in Kazakhstan
word-requirement-fewer-terms-in-row = not elected more than twice in a row
word-requirement-higher-education = higher education
word-requirement-service = length of service
word-requirement-judge-examination = the qualification examination
word-requirement-law-practice = length of service in the legal profession
word-requirement-law-degree = higher education in law
word-requirement-resident-of-region = years of permanent residence in the region

word-office-president = the President of the Republic
word-office-senator = a deputy of the Senate
word-office-majilis-deputy = a deputy of the Majilis
word-office-maslikhat-deputy = a deputy of another maslikhat
word-office-government-member = a member of the Government
word-office-council-member = the Chairperson or a member of the Constitutional Council
word-office-judge = a judge
word-office-military = in military service
word-office-national-security = an employee of national security
word-office-law-enforcement = an employee of law enforcement
word-office-paid-office = another paid office
word-office-teaching-or-creative = paid teaching, research or creative work
word-office-entrepreneur = entrepreneurial activity
word-office-company-board = a managing body or supervisory board of a commercial organization
word-office-party-member = membership in a political party
