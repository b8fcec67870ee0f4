vote-not-auditable = это результат голосования в Палатах, а проверяют результаты выборов
noun-result = результат
noun-export = выгрузка
noun-figure-sum = сумма в голосовании `{ $contest }`, округ `{ $id }` ({ $figure })
noun-votes-for = голоса за `{ $option }`
vote-not-exportable = это результат голосования в Палатах, а выгружают результаты выборов
export-inside-result = нельзя выгружать в папку результата; выберите другую папку
reason-not-verified = он не проходит проверку ({ $failed }); чтобы узнать подробности, запустите `saylau verify`
reason-no-record = в нём нет record.json
vote-has-no-protocol = это результат голосования в Палатах, а протокол составляют о выборах
reason-checksum-differs = контрольная сумма SHA-256 его файла { $file } — { $found }, а ожидалась { $expected }
opinion-too-large = он больше 1 МиБ
opinion-not-utf8 = это не текст в UTF-8
opinion-empty = он пуст
opinion-digest-missing = в нём не назван результат: добавьте строку с его контрольной суммой { $sha256 } и подпишите заново
not-private-key = это не закрытый ключ OpenSSH
key-not-of-member = его ключ { $fingerprint } не принадлежит никому из членов; в комиссии есть ключи членов: { $members }
reason-not-writable = недоступна для записи
reason-other-disk = находится на другом диске
sign-parent-unusable = подписанный результат создаётся в родительской папке, а она { $above } ({ $source }): подпишите копию результата в другом месте
signature-file-invalid = { $folder }/{ $name }: ожидалось { $expected }, найдено { $found }; сначала уберите этот файл
signature-name-taken = файл с таким именем подписан ключом { $key }, а он не принадлежит члену комиссии; дайте файлу другое имя
not-a-signature = это не подпись, а { $found }
signature-key-invalid = она сделана ключом, непригодным для подписи
signature-wrong-namespace = она сделана для пространства имён `{ $other }`: подпишите заново командой `ssh-keygen -Y sign -n { $namespace }`
signature-mismatch = это подпись под чем-то другим, или она изменена; ожидалось: { $of }
noun-audit = проверка
noun-nobody = никого
reason-incomplete = он неполон
audited-result-missing = рядом нет результата, который она проверяет: SHA-256 его record.json — { $sha256 }; положите его рядом или укажите его папку командой `saylau verify` с --inputs
expected-signature-count = { $must_sign } { $must_sign-plural ->
    [one] подпись
    [few] подписи
   *[many] подписей
} членов комиссии
expected-independent-keys = ключи комиссии из независимого источника; укажите их через --commission
expected-signed-result = подписанный результат выборов
expected-result-inputs = файлы этого результата
found-uncountable-files = файлы, которые не удаётся подсчитать
found-own-keys = только ключи из самого результата
expected-certified = утверждённый результат
found-provisional = предварительный
expected-law-in-force = редакция, действовавшая в день голосования
expected-statutory-rule = голосования, решённые по закону
found-custom-rule = собственное правило
expected-input-folder = папка исходных данных, указанная через --inputs
expected-completed-check = выполненная проверка
expected-verified-result = результат, который проходит проверку
expected-no-disclosure = ни одного голоса, раскрытого двумя результатами вместе
found-station-votes = голоса участка `{ $stations }`
expected-matching-rows = строки голосований из record.json
expected-record-format = запись (docs/development/record.md)
noun-file = файл
found-extra-file = файл, который не относится к результату
expected-safe-numbers = числа, которые помещаются в запись
expected-canonical-form = канонический вид (RFC 8785)
noun-contest-station = голосование `{ $contest }`, участок `{ $station }`
expected-sorted-row = строка после участка `{ $station }` в порядке файла
found-duplicate-row = повторная строка
found-unsorted-row = строка, которая по порядку идёт раньше
expected-summable-figures = числа, которые можно сложить
expected-known-law = редакция, известная программе
expected-remark-rows = строки замечаний
remark-count = { $due } { $due-plural ->
    [one] замечание
    [few] замечания
   *[many] замечаний
}
expected-record-remarks = замечания из record.json
expected-set-aside-rows = отложенные строки
counted-and-set-aside = { $counted } учтено + { $set_aside } отложено
expected-readable-rows = строки, которые можно прочитать
unaccepted-error-count = { $open } { $open-plural ->
    [one] непринятое препятствующее замечание
    [few] непринятых препятствующих замечания
   *[many] непринятых препятствующих замечаний
}
expected-no-errors = 0 в утверждённом результате
noun-control-figures = expected, голосование `{ $contest }`
expected-every-station = все участки
found-missing-stations = недостающие участки
expected-outcome = исход
found-open-question = открытый вопрос
expected-rendered-page = страница, созданная из record.json
expected-verification-page = страница проверки из { $program }
found-different-file = другой файл
expected-audit-counts = подсчёты этой проверки
expected-record = запись
expected-no-roll-call = ничего: голосование не поимённое
expected-body-rows = строки органов из record.json
blocking-error-count = { $blocking } { $blocking-plural ->
    [one] препятствующее замечание
    [few] препятствующих замечания
   *[many] препятствующих замечаний
}
result-without-commission = в результате не названа комиссия; запустите certify для файлов заново с --commission FILE или добавьте `[commission]` в election.toml
