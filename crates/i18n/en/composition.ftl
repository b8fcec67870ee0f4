# The Chambers put together, and the President's successor. Keys and values are those of saylau_tally::law::{composition, succession}.

composition-majilis = Majilis: { $filled } of { $total } { $total-plural ->
        [one] seat
       *[other] seats
    } { $filled-plural ->
        [one] is
       *[other] are
    } filled
composition-senate = Senate: { $filled } of { $total } { $total-plural ->
        [one] seat
       *[other] seats
    } { $filled-plural ->
        [one] is
       *[other] are
    } filled
composition-parties = By party
composition-no-party = no party, or none given
succession-successor = The powers of the President pass to { $successor }.
succession-cannot-be-established = Who takes over the powers cannot be established: it is not given whether { $successor } is able to.
succession-unresolved = The Constitution does not say who takes over the powers of the President.
succession-not-applicable = The article was not in force on that day, or not in this form: no answer is given.
succession-oath-by = The oath is taken not later than { $day }.
succession-until = The powers are held to the end of the term: { $day }.
step-part-of-chamber = { $part } — { $seats } { $seats-plural ->
        [one] seat
       *[other] seats
    }; { $filled } filled, { $vacant } vacant, { $open } open.
step-next-on-list = The seat goes to the next on the list: { $person }.
step-list-exhausted = Nobody is left on the list: the seat stays vacant until the next election.
step-seat-open = { $constituency }: the seat is open ({ $outcome }).
step-constituencies-missing = The results cover { $given } { $given-plural ->
        [one] constituency
       *[other] constituencies
    }; the law has { $seats }.
step-lists-missing = There is no result for the party lists, so { $seats } { $seats-plural ->
        [one] seat is
       *[other] seats are
    } open.
step-lists-not-distributed = No list cleared the threshold, so { $seats } { $seats-plural ->
        [one] seat is
       *[other] seats are
    } not distributed, and the law does not say what follows.
step-lists-unresolved = A question about the party lists is not decided, so { $seats } { $seats-plural ->
        [one] seat is
       *[other] seats are
    } open.
step-list-seats-vacant = { $vacant } { $vacant-plural ->
        [one] seat is
       *[other] seats are
    } vacant because the list is too short.
step-assembly-not-counted = The { $seats } { $seats-plural ->
        [one] deputy
       *[other] deputies
    } elected by the Assembly of the People { $seats-plural ->
        [one] is
       *[other] are
    } not counted here.
step-appointed-not-known = The { $seats } { $seats-plural ->
        [one] senator
       *[other] senators
    } appointed by the President { $seats-plural ->
        [one] is
       *[other] are
    } never counted from votes; how many are appointed is not given.
step-halves-not-apart = { $region }: the terms of the two seats do not end three years apart ({ $first }, { $second }).
step-registration-suspended = An appeal over the election is before the Constitutional Council, and the registration of the elected is suspended: { $constituencies }.
step-elected-to-both-seats = { $region }: { $person } is elected to both seats and can sit on one; the law does not say who takes the other.
step-succeeds = The President's powers pass to { $successor }.
step-unable-to-succeed = The powers cannot pass to { $successor }, who is unable to take them.
step-ability-not-known = It is not known whether { $successor } is able to take the powers.
step-nobody-left-to-succeed = None of the three is able; the text does not say who comes next.
step-resignation-not-named = The article does not name a resignation; the text does not say whether release covers it.
step-resignation-covered = By the Constitutional Council's interpretation of { $since }, premature release covers a resignation.
step-own-office-given-up = On taking the powers, { $successor } gives up that office.
step-no-amendments-by-successor = Whoever takes the powers this way may not initiate amendments of the Constitution.

word-part-constituencies = Single-mandate constituencies
word-part-lists = Party lists
word-part-assembly = The Assembly of the People
word-part-colleges = Oblasts, major cities and the capital
word-part-appointed = Appointed by the President
word-successor-senate-chair = the Chairperson of the Senate
word-successor-majilis-chair = the Chairperson of the Majilis
word-successor-prime-minister = the Prime Minister
