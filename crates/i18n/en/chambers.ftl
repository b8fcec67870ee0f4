# Votes of the Chambers and other bodies, and procedures over several votes. Keys and values are those of saylau_tally::law::chamber,
# condition and procedure.

absences-more = Absent more than three times:
absences-perhaps = Perhaps absent more than three times:
absences-fewer = Absent, not more than three times:
absences-none = Nobody was absent.
absences-of = { $member }: { $absent } { $absent-plural ->
        [one] absence
       *[other] absences
    }
absences-unclear = not clear: { $days }
absences-reasons = Absence without a good reason for more than three times leads to a penalty (Constitution, Art. 52(2)). The lists do not show whether there was a good reason, and do not include absences from committees. The Chamber decides: saylau vote LIST --motion deputy-penalty --fact absences=NUMBER

vote-heading = Vote: { $motion }, { $moment }
vote-outcome-line = Outcome: { $outcome }
vote-figures = { $body }: total number { $total }; present { $present }; for { $for }, against { $against }, abstained { $abstained }
vote-signatures = { $body }: total number { $total }; signed { $for }
vote-reasons = Why:
vote-findings = { $findings-any ->
        [yes] { $findings } { $findings-plural ->
            [one] remark
           *[other] remarks
        }
       *[no] No remarks
    } on the votes. { $rows-any ->
        [yes] { $rows } { $rows-plural ->
            [one] row was
           *[other] rows were
        }
       *[no] No row was
    } set aside.
vote-kicker = Vote
vote-wording = By the Constitution in its wording of { $name }.
vote-other-wording = On the day of the vote the Constitution was in another wording.
vote-by-name = The list by name is in votes.csv.
facts-in-folder = In vote.toml, add it under [facts]: { $facts }
facts-in-list = On the command line: { $facts }
facts-in-event = In the case file, add it to the event: facts = { $facts }
minutes-heading = For the minutes:
minutes-adopted = On { $moment } “{ $what }” was adopted: { $counts } ({ $articles }){ $then }.
minutes-not-adopted = On { $moment } “{ $what }” was not adopted: { $counts } ({ $articles }){ $then }.
minutes-no-quorum = On { $moment } nothing was decided on “{ $what }” for want of a quorum: { $counts } ({ $articles }).
minutes-inadmissible = On { $moment } “{ $what }” could not be put to the vote, because a precondition does not hold ({ $articles }).
minutes-quorate = The sitting of { $moment } had its quorum: { $counts } ({ $articles }).
minutes-votes = { $body } { $for } for, { $against } against, { $abstained } abstained, { $needed } needed of a total number of { $total }
minutes-votes-for = { $body } { $for } for, { $needed } needed of a total number of { $total }
minutes-signed = { $body } { $for } signed, { $needed } needed of a total number of { $total }
minutes-present = { $body } { $present } present, { $needed } needed of a total number of { $total }
minutes-wording = by the wording of { $name }, which was not in force on the day
column-body = Body
column-total = Total number
column-present = Present
column-for = For
column-against = Against
column-abstained = Abstained
column-signed = Signed
column-not-known = Not known
case-heading = Procedure: { $procedure }
case-event = { $moment } · { $event }: { $from } → { $to }
case-lapse = { $moment } · the term ran out: { $from } → { $to }
case-refused = { $moment } · { $event }: REFUSED; the case stays at “{ $from }”
case-open = { $moment } · { $event }: NOT DECIDED; for now the case stays at “{ $from }”
case-state = State: { $state }
case-ended = Nothing can follow.
case-due = By { $last } at the latest
case-due-then = By { $last } at the latest; after that, automatically: { $lapse }
case-next = What may follow:
case-next-event = { $event } → { $to }
case-next-vote = { $event } → { $to }, if the vote carries; otherwise → { $otherwise }
case-next-after = only after { $moment }

step-presence-missed = { $body }, quorum: present { $part } of a total number of { $total }; { $short } short of the { $needed } needed.
step-presence-exact = { $body }, quorum: present { $part } of a total number of { $total }; exactly the { $needed } needed.
step-presence-exceeded = { $body }, quorum: present { $part } of a total number of { $total }; { $spare } more than the { $needed } needed.
step-bar-missed = { $body }: { $part } { $part-plural ->
        [one] vote
       *[other] votes
    } for, of a total number of { $total }; { $short } short of the { $needed } needed.
step-bar-exact = { $body }: { $part } { $part-plural ->
        [one] vote
       *[other] votes
    } for, of a total number of { $total }; exactly the { $needed } needed.
step-bar-exceeded = { $body }: { $part } { $part-plural ->
        [one] vote
       *[other] votes
    } for, of a total number of { $total }; { $spare } more than the { $needed } needed.
step-signatures-missed = { $body }: signed { $part } of a total number of { $total }; { $short } short of the { $needed } needed.
step-signatures-exact = { $body }: signed { $part } of a total number of { $total }; exactly the { $needed } needed.
step-signatures-exceeded = { $body }: signed { $part } of a total number of { $total }; { $spare } more than the { $needed } needed.
step-votes-do-not-add-up = { $body }: the figures contradict each other, with more votes than present, or more present than the total number.
step-presence-not-stated = { $body }: how many were present is not stated, so the quorum cannot be checked.
step-total-cannot-be = { $body }: a body of { $seats } { $seats-plural ->
        [one] seat
       *[other] seats
    } cannot vote with a total number of { $total }. Correct the total number, or state the seats.
step-chairperson-decides = { $body }: equal votes, { $votes } on either side. The vote of the Chairperson decides, and it was { $chairperson }.
step-vote-is-repeated = Equal votes, { $votes } on either side, without the Chairperson. Whoever stands in for him has no deciding vote: the vote is held again with a member who was absent.
step-facts-missing = Needed to decide, but not stated: { $facts }.
step-facts-supposed = Nobody stated whether there is this impediment, and the outcome holds only where there is none: { $facts }.
step-total-number-open = { $body }: { $in_office } of { $seats } { $seats-plural ->
        [one] seat
       *[other] seats
    } { $in_office-plural ->
        [one] is
       *[other] are
    } filled, and no law says which of the two is the total number. Of the seats { $needed_of_seats } { $needed_of_seats-plural ->
        [one] is
       *[other] are
    } needed ({ $by_seats }). Of those in office { $needed_in_office } { $needed_in_office-plural ->
        [one] is
       *[other] are
    } needed ({ $by_in_office }). A ruling is stated as total_number = "seats" or "in-office".
step-accusation-base-reading = The provision says "majority of the deputies" and not "of the total number"; the total number is used, as in the next sentence of the paragraph.
step-quorum-set-elsewhere = The quorum of this body is not in the Constitution and is not checked here.
step-vacant-seats = { $body }: { $in_office } of { $seats } { $seats-plural ->
        [one] seat
       *[other] seats
    } { $in_office-plural ->
        [one] is
       *[other] are
    } filled. Of the seats { $needed_of_seats } { $needed_of_seats-plural ->
        [one] is
       *[other] are
    } needed, of those in office { $needed_in_office }; the outcome is the same.
step-council-abstention = { $abstained } { $abstained-plural ->
        [one] member
       *[other] members
    } abstained. Members of the Constitutional Council who are present may not abstain.
step-hangs-on-doubt = { $body }: the outcome depends on { $votes } { $votes-plural ->
        [one] vote
       *[other] votes
    } that cannot be known; see the remarks on the votes.
step-vote-outcome = { $motion }: { $outcome }.

step-condition-fifth-of-parliament = Initiative of not less than one fifth of the total number of deputies of the Parliament (initiators { $initiators }, total number { $total }, needed { $needed }): { $result }.
step-condition-third-of-majilis = Initiative of not less than one third of the total number of deputies of the Majilis (initiators { $initiators }, total number { $total }, needed { $needed }): { $result }.
step-condition-third-of-chamber = Initiative of not less than one third of the total number of deputies of the Chamber (initiators { $initiators }, total number { $total }, needed { $needed }): { $result }.
step-condition-proposed-by = Who proposes ({ $by }): { $result }.
step-condition-two-readings = Not less than two readings (the number held is { $readings }): { $result }.
step-condition-concluded = Conclusion of the body required ({ $expert }): { $result }.
step-condition-equal-commission = Commission of equal numbers from each Chamber and of physicians; Senate { $senate }, Majilis { $majilis }, physicians { $physicians }: { $result }.
step-condition-secret = Secret ballot: { $result }.
step-condition-month-from-objections = Objections presented { $since }; last day for the vote { $last }; day of the vote { $date }: { $result }. After the last day the objections are accepted.
step-condition-two-months-from-accusation = Accusation brought { $since }; last day for the decision { $last }; day of the vote { $date }: { $result }. After the last day the accusation is rejected.
step-condition-six-months-from-first-appeal = Six months have expired since the first appeal; first appeal { $since }, vote { $moment }: { $result }.
step-condition-48-hours-from-call = Not earlier than 48 hours after the question was raised; raised { $since }, vote { $moment }: { $result }.
step-condition-twice-a-year = Not more than twice a year (the number of earlier uses this year is { $before }): { $result }.
step-condition-delegated-for-a-year = Powers delegated for not more than one year; from { $from } until { $until }: { $result }.
step-condition-stated = Precondition ({ $fact }): { $result }.
step-condition-unless = Is there this impediment ({ $fact })? The answer given is “{ $stated }”. The condition that there is none: { $result }.
step-condition-not-acting-president = Whoever took over the powers of the President may not initiate amendments to the Constitution (the proposer is { $by }): { $result }.
step-condition-chairperson-nominated = Nominated by the President in the Senate, by the deputies in the Majilis (here, { $by }): { $result }.
step-condition-government-resolution = A draft that costs the state has the positive resolution of the Government: { $result }.
step-condition-not-in-last-six-months = Not in the last six months of the President's term; it ends { $ends }, day of the act { $date }: { $result }.
step-condition-year-from-dissolution = Not within a year after the previous dissolution; previous dissolution { $since }, now { $moment }: { $result }.

step-event-happened = { $event } → { $state }.
step-vote-changed-nothing = { $event }: the vote changes nothing; the case stays at “{ $state }”.
step-term-ran-out = The term ran out on { $last }; what follows automatically: { $state }.
step-term-ran-out-silently = The term ran out on { $last }, and the Constitution does not say what follows. The state stays: { $state }.
step-refused-order = Out of order: { $event } is not possible while the case stands at “{ $state }”.
step-refused-early = Too early: { $event } in the state { $state }; the term is counted from { $since } and is not over.
step-refused-late = Too late, and without effect: { $event }; the last day was { $last }. The state is: { $state }.
step-happened-late = Late: { $event }; the last day was { $last }. The law does not say what follows from the delay, and the act stands.
step-term-over-recess = In time: { $event }. The term would have ended on { $otherwise }; it does not run out while the Parliament is not in session, and the last day is { $last }. For terms before 3 October 2013 that is a reading of the law.
step-waits-for-an-answer = Not decided: { $event }. Something before it waits for an answer, and nothing follows until it is given; the case stands at “{ $state }”.
step-refused-backwards = { $event } is dated before what happened last; the state stays: { $state }.
step-condition-absent = Absent without a good reason more than three times, or let another vote (the number of absences is { $absences }): { $result }.
step-condition-seven-committees = No more than seven standing committees (with this one the number is { $committees }): { $result }.
step-condition-not-rejected = Not rejected by two thirds of all deputies of each Chamber: { $result }.
step-outside-the-session = The vote was held on { $date }, between two regular sessions: then only an extraordinary joint session sits, and only on the issues it was called for.
step-refused-other-body = { $event }: the first appeal was made by the other Chamber ({ $first }), and each acts for itself. For this one ({ $body }) it is the first, which belongs in a case of its own; this case stays at “{ $state }”.
step-refused-without-vote = { $event } is a vote ({ $motion }), and the votes of the bodies it needs are not given, or others are.
step-refused-without-referendum = { $event }: the figures of the referendum are not given or contradict each other.
step-referendum-valid = The referendum is valid if more than half of those entitled took part; { $part } of { $total } did.
step-referendum-adopted = Adopted if more than half of those who took part voted for; { $part } of { $total } did.
step-effect-draft-deemed-adopted = The draft is deemed adopted without a vote.
step-effect-government-must-resign = The Government has to submit its resignation to the President.
step-effect-dissolution-possible = The President may dissolve the Parliament.
step-effect-elections-within-two-months = Extraordinary elections are held within two months.
step-effect-signature-suspended = The term for signing is suspended until the Constitutional Council decides.
step-effect-not-again-this-session = The draft may not be submitted again in the same session.
step-effect-objections-accepted = The President's objections are accepted.
step-effect-objections-stand = The law is not adopted, or adopted in the version the President proposed; the objections tell which.
step-effect-may-not-be-signed = The law may not be signed and put into effect.
step-effect-in-force-after-signature = The law comes into force after the President's signature.
step-effect-initiators-lose-powers = The powers of the deputies of the Majilis who initiated the accusation terminate.
step-effect-powers-pass-on = The powers of the President pass to the Chairperson of the Senate for the rest of the term, or to whoever Art. 48 names next where that is impossible.
step-effect-results-suspended = Where the appeal is about an election or a referendum, the inauguration or registration is suspended.
step-effect-urgent-term-reading = The term is shortened to ten days, as the Kazakh and Russian texts say; an English rendering says "by ten days".
step-effect-resolution-final = The resolution is binding and final and comes into force on the day of its adoption.
step-effect-resolution-void = The resolution is considered not adopted.
step-effect-must-release = The President has to release the member of the Government.
step-effect-decree-permitted = The President may issue a decree with the force of law.
step-effect-decree-until-law = The decree is in effect until the Parliament adopts a new law.
step-effect-deemed-signed = The law is deemed signed: the President neither signed nor returned it in time.
step-effect-must-sign = The President signs the law within seven days.
step-effect-new-program = The Prime Minister presents a new program within two months.
step-effect-program-approved = The Government's program is approved.
step-effect-signs-or-referendum = The President signs the law or puts it to a referendum.
step-effect-akims-release-asked = The maslikhat may ask the President or the senior akim for the akim's release.
step-effect-government-goes-on = The Government goes on with its duties.
step-effect-to-senate = The draft goes to the Senate, which considers it for no more than sixty days.
step-effect-returned-to-majilis = The draft is returned to the Majilis.
step-effect-amendments-to-majilis = The amendments go to the Majilis.
step-effect-conciliation = The Chambers settle the disagreement by conciliation.
step-effect-to-president = The law is submitted to the President for signature within ten days.
step-effect-president-ratifies = Where the treaty is ratified, the President signs the instrument of ratification.
step-effect-president-appoints = The President may make the appointment.
step-effect-president-decides = The President decides; after a refusal the Chamber may ask again when six months have passed.
step-effect-senate-investigates = The Senate organizes the investigation, and the final decision is due within two months.
step-effect-to-joint-session = The results go to a joint session of the Chambers.
step-effect-president-may-call = The President may call the extraordinary joint session.
step-effect-council-decides = The Constitutional Council decides within a month.
step-effect-majilis-orders-election = The Majilis orders the election of the President within a month.

word-met = met
word-not-met = not met
word-not-stated = not stated
word-never = never
word-yes = yes
word-no = no
word-for = for
word-against = against
word-senate = Senate
word-majilis = Majilis
word-parliament = Parliament
word-constitutional-council = Constitutional Council
word-maslikhat = maslikhat
word-president = the President
word-acting-president = a person who took over the powers of the President
word-deputies = deputies
word-government = the Government
word-prime-minister = the Prime Minister
word-senate-chairperson = the Chairperson of the Senate
word-majilis-chairperson = the Chairperson of the Majilis
word-court = a court
word-procurator-general = the Procurator General
word-medical-commission = commission on incapacity
word-supreme-court = Supreme Court

word-stated-president-consents = consent of the President
word-stated-president-refused = refusal of the President
word-stated-dissolution-considered = the President is considering the premature termination of the Parliament's powers
word-stated-government-draft-not-adopted = a draft submitted by the Government was not adopted
word-stated-senate-rejected = the Senate rejected the draft as a whole
word-stated-majilis-approved-again = the Majilis approved the draft again
word-stated-senate-amended = the Senate proposed amendments
word-stated-majilis-approved = the Majilis approved the draft
word-stated-rejected-twice = the draft was rejected twice in this session
word-stated-program-rejected = the program of the Government was rejected once
word-stated-touches-unchangeable = the unitary status, the territorial integrity or the form of government is changed
word-stated-emergency = a state of emergency or martial law
word-stated-results-transferred = the Senate transferred the results of its investigation
word-stated-political-crisis = a political crisis from insurmountable differences between the Chambers, or between the Parliament and other branches of state power, as the ground
word-stated-caught-at-the-scene = the deputy was caught at the scene of a crime or committed a grave one, so that no consent is needed
word-stated-lacks-state-language = the candidate has no perfect command of the state language
word-stated-ground-of-law = a ground on which the law lets the powers end
word-stated-barred-by-council = the treaty is before the Constitutional Council, or was found not in compliance with the Constitution
word-stated-beyond-the-call = the issue is none of those for which the extraordinary session was called

word-vote-quorate = the quorum is there
word-vote-adopted = adopted
word-vote-not-adopted = not adopted
word-vote-no-quorum = no quorum: nothing was decided
word-vote-inadmissible = inadmissible: a precondition does not hold
word-vote-unresolved = not decided: the figures or the law give no answer

word-motion-sitting = sitting
word-motion-resolution = resolution
word-motion-law = ordinary law
word-motion-majilis-approval = approval of a draft by the Majilis
word-motion-senate-approval = approval of a draft by the Senate
word-motion-senate-rejection = rejection of a draft as a whole by the Senate
word-motion-majilis-second-approval = second approval of a draft by the Majilis
word-motion-senate-second-approval = approval of a draft by the Senate at the second discussion
word-motion-senate-second-rejection = rejection of a draft by the Senate at the second discussion
word-motion-senate-amendments = amendments of the Senate to a draft
word-motion-majilis-agreement = agreement of the Majilis to the amendments
word-motion-majilis-objection = objection of the Majilis to the amendments
word-motion-constitutional-law = constitutional law
word-motion-constitution-amendment = amendment of the Constitution
word-motion-referendum-initiative = initiative of a republican referendum
word-motion-referendum-refusal-override = law over the President's refusal of a referendum
word-motion-objections-override = overruling the President's objections to a law
word-motion-delegation = delegation of legislative powers to the President
word-motion-budget = approval of the republican budget
word-motion-prime-minister-consent = consent to the appointment of the Prime Minister
word-motion-national-bank-consent = consent to the appointment of the Chairperson of the National Bank
word-motion-program-approval = approval of the Government's program
word-motion-program-rejection = rejection of the Government's program
word-motion-program-second-rejection = second rejection of the Government's program
word-motion-no-confidence = no confidence in the Government
word-motion-confidence-on-draft = no confidence raised over a draft
word-motion-president-release = release of the President for illness
word-motion-treason-accusation = accusation of the President of high treason
word-motion-investigation-results = results of the investigation
word-motion-president-discharge = discharge of the President
word-motion-minister-discharge = appeal to discharge a member of the Government
word-motion-minister-discharge-again = second appeal to discharge a member of the Government
word-motion-supreme-court-election = election or release of judges of the Supreme Court
word-motion-senate-consent = consent to the appointment of the Procurator General or the Chairperson of the Committee of National Security
word-motion-election-commission = election or release of members of the Central Election Commission
word-motion-immunity-consent = consent to the arrest or prosecution of a deputy
word-motion-chairperson-election = election of the Chairperson of the Chamber
word-motion-chairperson-recall = recall of the Chairperson of the Chamber
word-motion-extraordinary-session = call of an extraordinary joint session
word-motion-council-appeal = appeal of deputies to the Constitutional Council
word-motion-council-decision = resolution of the Constitutional Council
word-motion-council-objections-override = overruling the President's objections by the Constitutional Council
word-motion-akim-no-confidence = no confidence in the akim
word-motion-president-term-reduction = reduction of the President's term
word-motion-deputy-penalty = penalty for a deputy
word-motion-standing-committee = formation of a standing committee
word-motion-war-and-peace = decision on war and peace
word-motion-armed-forces = use of the Armed Forces for international obligations
word-motion-treaty-ratification = ratification or denunciation of an international treaty
word-motion-inviolability-consent = consent to the arrest or prosecution of the Procurator General or a judge of the Supreme Court
word-motion-maslikhat-termination = early end of a maslikhat's powers
word-motion-accounts-committee = appointment of members of the Accounts Committee
word-motion-mandate-termination = end of a deputy's powers

word-procedure-bill = course of a bill
word-procedure-urgency = draft declared urgent
word-procedure-amendment = amendments of the Constitution
word-procedure-confidence = confidence in the Government
word-procedure-impeachment = discharge of the President
word-procedure-release = release of the President for illness
word-procedure-minister = discharge of a member of the Government
word-procedure-appeal = appeal to the Constitutional Council

word-state-prepared = not submitted yet
word-state-in-majilis = in the Majilis
word-state-in-senate = in the Senate
word-state-rejected-by-senate = rejected by the Senate as a whole
word-state-in-senate-again = in the Senate for a second discussion
word-state-amended-by-senate = in the Majilis with the Senate's amendments
word-state-conciliation = conciliatory procedure
word-state-disagreement = no agreement between the Chambers
word-state-at-first-reading = before the first reading
word-state-at-second-reading = after the first reading
word-state-passed = adopted by the Parliament
word-state-with-president = with the President for signature
word-state-at-council = before the Constitutional Council
word-state-returned = returned with the President's objections
word-state-confirmed = confirmed over the objections
word-state-law = signed: a law of the Republic
word-state-deemed-signed = deemed signed: a law of the Republic
word-state-not-adopted = not adopted
word-state-twice-rejected = rejected twice
word-state-objections-accepted = the objections are accepted
word-state-objections-stand = the objections are not overruled
word-state-unconstitutional = not in compliance with the Constitution
word-state-not-submitted = not submitted
word-state-submitted = submitted
word-state-urgent = declared urgent
word-state-decree-permitted = a decree is permitted
word-state-decree-in-force = a decree is in force
word-state-considered = considered by the Parliament
word-state-replaced = replaced by a new law
word-state-drafted = drafted
word-state-proposed-by-parliament = proposed by the Parliament
word-state-proposed-by-government = proposed by the Government
word-state-presidents-initiative = initiative of the President
word-state-before-readings = before the first reading
word-state-read-once = after the first reading
word-state-adopted-by-parliament = adopted by the Parliament
word-state-refused-to-parliament = the Parliament's proposal is refused
word-state-refused = refused
word-state-adopted-over-refusal = adopted over the refusal
word-state-referendum-called = a referendum is called
word-state-amended = the amendments are made
word-state-not-adopted-by-referendum = not adopted by the referendum
word-state-referendum-not-valid = the referendum is not valid
word-state-no-prime-minister = no Prime Minister
word-state-consent-refused-once = consent refused once
word-state-consent-refused-twice = consent refused twice
word-state-appointed = Prime Minister appointed
word-state-program-presented = program presented
word-state-program-rejected = program rejected once
word-state-program-presented-again = program presented again
word-state-in-office = the Government is in office
word-state-draft-not-adopted = the Government's draft is not adopted
word-state-draft-deemed-adopted = the draft is deemed adopted
word-state-question-raised = the question of no confidence is raised
word-state-no-confidence = no confidence expressed
word-state-resignation-submitted = resignation submitted
word-state-resignation-offered = the Government offered to resign on its own wish
word-state-resignation-declined = resignation declined
word-state-resigned = the Government's powers are terminated
word-state-dissolved = the Parliament is dissolved
word-state-not-accused = no accusation
word-state-accused = accusation brought
word-state-results-transferred = results before the joint session
word-state-discharged = discharged
word-state-rejected = accusation rejected
word-state-no-commission = no commission formed
word-state-commission-formed = commission formed
word-state-incapacity-found = lasting incapacity found
word-state-no-incapacity = no lasting incapacity
word-state-procedures-confirmed = procedures confirmed
word-state-procedures-not-confirmed = procedures not confirmed
word-state-released = released
word-state-not-released = not released
word-state-member-in-office = the member of the Government is in office
word-state-appealed = the Chamber appealed to the President
word-state-appeal-refused = the President refused
word-state-appealed-again = the question is put anew
word-state-member-released = the member of the Government is released
word-state-not-made = no appeal
word-state-pending = under consideration
word-state-pending-urgent = under urgent consideration
word-state-resolved = resolution passed
word-state-objected = the President objected
word-state-objections-overruled = the objections are overruled
word-state-considered-not-adopted = the resolution is considered not adopted

word-event-submission = submission of a draft
word-event-majilis-approval = vote of the Majilis on approval
word-event-senate-approval = vote of the Senate on approval
word-event-senate-rejection = vote of the Senate on rejection as a whole
word-event-senate-amendments = vote of the Senate on amendments
word-event-majilis-second-approval = vote of the Majilis on approving again
word-event-majilis-agreement = vote of the Majilis on agreeing to the amendments
word-event-majilis-objection = vote of the Majilis on objecting to the amendments
word-event-conciliation-reached = agreement of the Chambers
word-event-conciliation-failed = no agreement of the Chambers
word-event-constitutional-submission = submission of a constitutional law
word-event-reading = reading
word-event-constitutional-vote = vote on the constitutional law
word-event-presentation = submission to the President for signature
word-event-signature = signature of the President
word-event-objection = objections of the President
word-event-council-appeal = appeal to the Constitutional Council
word-event-deputies-appeal = appeal of deputies to the Constitutional Council
word-event-compliance = found in compliance with the Constitution
word-event-non-compliance = found not in compliance with the Constitution
word-event-confirmation = vote on overruling the objections
word-event-draft-submission = submission of the draft
word-event-declaration = declaration of urgency
word-event-consideration = consideration by the Parliament
word-event-decree = decree with the force of law
word-event-new-law = new law of the Parliament
word-event-parliaments-proposal = vote on the Parliament's proposal
word-event-governments-proposal = proposal of the Government
word-event-presidents-initiative = initiative of the President
word-event-referendum-decision = decision on a referendum
word-event-transfer = transfer to the Parliament
word-event-refusal = refusal of the President
word-event-amendment-vote = vote on the amendments
word-event-override-vote = vote over the refusal
word-event-referendum = referendum
word-event-consent-vote = vote on consent
word-event-program-report = report on the program
word-event-approval-vote = vote on approving the program
word-event-rejection-vote = vote on rejecting the program
word-event-no-confidence-vote = vote on no confidence
word-event-draft-fails = the Government's draft is not adopted
word-event-question = the Prime Minister raises the question of no confidence
word-event-question-vote = vote on the Prime Minister's question
word-event-resignation = resignation of the Government
word-event-acceptance = acceptance of the resignation
word-event-decline = refusal of the resignation
word-event-government-release = release of the Government by the President
word-event-president-takes-office = a newly elected President takes office
word-event-dissolution = dissolution of the Parliament
word-event-accusation-vote = vote on the accusation
word-event-results-vote = vote on the results of the investigation
word-event-discharge-vote = vote on the discharge
word-event-commission-formation = formation of the commission
word-event-incapacity-conclusion = conclusion that there is lasting incapacity
word-event-capacity-conclusion = conclusion that there is no lasting incapacity
word-event-council-confirmation = conclusion of the Constitutional Council that the procedures were observed
word-event-council-denial = conclusion of the Constitutional Council that the procedures were not observed
word-event-release-vote = vote on the release
word-event-appeal-vote = vote on the appeal
word-event-appeal-refusal = refusal of the President
word-event-second-appeal-vote = vote on the second appeal
word-event-member-release = release of the member of the Government
word-event-appeal = appeal
word-event-courts-appeal = appeal of a court
word-event-urgency-demand = demand of urgency by the President
word-event-resolution-vote = vote of the Council on a resolution
word-event-overrule-vote = vote of the Council on overruling the objections

finding-roll-repeats-deputy = The roll ({ $body }) has { $deputy } more than once; counted as one deputy.
    .heading = Repeated on the roll
    .help = Correct the roll.
finding-deputy-in-both-chambers = { $deputy } is on the rolls of both Chambers ({ $body }); votes are counted in neither.
    .heading = Member of both Chambers
    .help = Correct the rolls: a deputy sits in one Chamber.
finding-deputy-not-on-roll = { $deputy } is not on the roll ({ $body }); the vote is not counted.{ $near-any ->
        [yes] {" "}The nearest name there is { $nearest }.
       *[no] {""}
    }
    .heading = Not on the roll
    .help = Correct the name, or add the deputy to the roll.
finding-vote-by-proxy = The vote of { $deputy } ({ $body }) was cast by { $cast_by }; deputies vote in person, so it is not counted.
    .heading = Vote by proxy
    .help = This cannot be corrected: the Constitution requires deputies to vote in person.
finding-deputy-repeated = { $deputy } ({ $body }) is listed again with the same vote; counted once.
    .heading = Deputy repeated
    .help = Remove the second row.
finding-deputy-votes-differ = { $deputy } ({ $body }) is listed with different votes; none of them is counted.
    .heading = Different votes of one deputy
    .help = Find out which vote was cast, and remove the other row.
finding-deputy-without-vote = { $deputies } ({ $body }) cast no vote of their own and { $deputies-plural ->
        [one] counts
       *[other] count
    } as absent.
    .heading = Deputies without a vote
    .help = Add the missing votes, if they were cast.
finding-vote-unreadable = The vote of { $deputy } ({ $body }) is not recognised; it is not counted.
    .heading = Vote not understood
    .help = Write for, against, abstained or absent.
finding-votes-do-not-add-up = { $body }: more votes than present, or more present than the total number.
    .heading = Votes do not add up
    .help = Compare the figures with the minutes.
finding-deputy-missing = The row names no deputy.
    .heading = Row without a deputy
    .help = Fill in the name of the deputy.
finding-chamber-unknown = There is no Chamber or body { $chamber }.
    .heading = Chamber unknown
    .help = Write senate or majilis, or another body that docs/reference/vote-toml.md names.
finding-votes-added-up = The row adds up the votes above it; nobody voted in it.
    .heading = Row of sums
    .help = Nothing needs to be done.
