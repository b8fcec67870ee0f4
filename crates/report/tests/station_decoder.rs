//! An independent decoder for the station data in a report page, written from the format description.

use saylau_record::signing::base64;
use serde_json::Value;

/// Decodes the rows in the layout of `results.csv`: contest, region, constituency, station, then every reported figure.
pub(crate) fn rows(page: &str) -> Vec<Vec<String>> {
    let element = |id: &str| {
        let (_, rest) = page.split_once(&format!(" id=\"{id}\">")).unwrap();
        rest.split_once("</script>").unwrap().0
    };
    let names: Value = serde_json::from_str(element("names")).unwrap();
    let packed = base64::decode(element("stations")).unwrap();
    let bytes = miniz_oxide::inflate::decompress_to_vec(&packed).unwrap();
    let mut bytes = bytes.as_slice();
    let mut rows = Vec::new();
    for contest in names["contests"].as_array().unwrap() {
        let stations = usize::try_from(contest["stations"].as_u64().unwrap()).unwrap();
        let ids = read_ids(stations, &mut bytes);
        let columns = read_columns(contest["columns"].as_array().unwrap(), stations, &mut bytes);
        let accounts = contest["accounts"].as_array().unwrap().len();
        let text = |value: &Value| value.as_str().unwrap().to_owned();
        let entry = |list: &Value, number: i64, format_entry: &dyn Fn(&Value) -> String| {
            usize::try_from(number - 1).map_or_default(|number| format_entry(&list[number]))
        };
        for (row, id) in ids.into_iter().enumerate() {
            assert_eq!(columns[2][row], 1, "every sample station has a protocol");
            let paper = usize::try_from(columns[1][row] - 1).unwrap();
            let options = contest["constituencies"][paper]["options"].as_array().unwrap().len();
            let reported =
                columns[3..3 + accounts].iter().filter(|column| column[row] > 0).map(|column| column[row] - 1);
            let votes = columns[3 + accounts..][..options].iter().map(|column| column[row]);
            let place = [
                text(&contest["id"]),
                entry(&names["regions"], columns[0][row], &|region| text(&region[0])),
                entry(&contest["constituencies"], columns[1][row], &|paper| text(&paper["id"])),
                id,
            ];
            rows.push(place.into_iter().chain(reported.chain(votes).map(|figure| figure.to_string())).collect());
        }
    }
    assert!(bytes.is_empty(), "all packed bytes are consumed");
    rows
}

fn read_varint(bytes: &mut &[u8]) -> i64 {
    let (mut sum, mut shift) = (0, 0);
    loop {
        let (byte, rest) = bytes.split_first().unwrap();
        *bytes = rest;
        sum |= i64::from(byte & 127) << shift;
        shift += 7;
        if *byte < 128 {
            return sum;
        }
    }
}

fn read_ids(stations: usize, bytes: &mut &[u8]) -> Vec<String> {
    let mut ids: Vec<String> = Vec::new();
    for _ in 0..stations {
        let id = if let Ok(length) = usize::try_from(read_varint(bytes) - 1) {
            let (id, rest) = bytes.split_at(length);
            *bytes = rest;
            String::from_utf8(id.to_vec()).unwrap()
        } else {
            let last = ids.last().unwrap();
            let digits = last.len() - last.trim_end_matches(|letter: char| letter.is_ascii_digit()).len();
            let (text, end) = last.split_at(last.len() - digits);
            format!("{text}{:0digits$}", end.parse::<u64>().unwrap() + 1)
        };
        ids.push(id);
    }
    ids
}

fn read_columns(predictors: &[Value], stations: usize, bytes: &mut &[u8]) -> Vec<Vec<i64>> {
    let mut columns: Vec<Vec<i64>> = Vec::new();
    for predictor in predictors {
        let column_index =
            |name: &str| predictor.get(name).map(|index| usize::try_from(index.as_u64().unwrap()).unwrap());
        let mut column: Vec<i64> = Vec::new();
        for row in 0..stations {
            let expected = match (column_index("rest"), column_index("like"), column.last()) {
                (Some(source), ..) => {
                    columns[source][row] - columns[source + 1..].iter().map(|column| column[row]).sum::<i64>()
                }
                (_, Some(source), Some(last)) if columns[source][row - 1] > 0 => {
                    last * columns[source][row] / columns[source][row - 1]
                }
                (_, Some(_), _) | (.., None) => 0,
                (_, None, Some(last)) => *last,
            };
            let residual = read_varint(bytes);
            column.push(expected + if residual % 2 == 1 { -(residual + 1) / 2 } else { residual / 2 });
        }
        columns.push(column);
    }
    columns
}
