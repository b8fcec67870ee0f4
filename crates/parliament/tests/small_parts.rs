//! Unit tests of basic types.

use jiff::civil::date;
use saylau_parliament::calendar::Range;
use saylau_parliament::term::When;
use saylau_parliament::votes::roll::{Body, BodyCount};

#[test]
fn moments_compare_by_time_if_both_known() {
    let day = date(2004, 9, 19);
    let at = |hour: i8| When { date: day, hour: Some(day.at(hour, 0, 0, 0)) };
    assert!(at(10).is_before(at(11)));
    assert!(!at(10).is_before(at(10)));
    assert!(!at(11).is_before(at(10)));
    assert!(!When::from(day).is_before(at(11)) && !at(10).is_before(When::from(day)));
    assert!(When::from(day).is_before(When::from(date(2004, 9, 20))));
}

#[test]
fn day_range_ends_at_last_minute() {
    let (day, next) = (date(2004, 9, 19), date(2004, 9, 20));
    assert!(Range::ALWAYS.spans_whole_days() && Range::day(day).spans_whole_days());
    assert!(Range::days(Some(day), Some(next)).spans_whole_days());
    let noon = Some(day.at(12, 0, 0, 0));
    assert!(!Range { first: noon, ..Range::day(day) }.spans_whole_days());
    assert!(!Range { last: noon, ..Range::day(day) }.spans_whole_days());
    assert!(!Range::moment(day.at(12, 0, 0, 0)).spans_whole_days());
}

#[test]
fn signature_count_has_only_signatures() {
    let count = BodyCount::signatures(Body::Majilis, 77, 20);
    assert_eq!((count.total, count.votes_for), (77, 20));
    assert_eq!((count.present, count.against, count.abstained), (None, None, None));
}
