# Протокол о результатах на бумаге, который подписывает комиссия.

protocol-heading = Протокол
protocol-subject = о результатах голосования
protocol-day = День голосования
protocol-office = Выборная должность
protocol-question = Вопрос
protocol-constituency = Избирательный округ
protocol-constituencies = { $constituencies } { $constituencies-plural ->
    [one] избирательный округ
    [few] избирательных округа
   *[many] избирательных округов
}
protocol-regions = { $constituencies } { $constituencies-plural ->
    [one] регион
    [few] региона
   *[many] регионов
}
protocol-nation = вся республика
office-president = Президент Республики Казахстан
office-majilis = депутаты Мажилиса
office-kurultai = депутаты Курултая
office-senate = депутаты Сената
office-maslikhat = депутаты маслихата
protocol-figures = Комиссия установила
protocol-decision = Решение
protocol-words = прописью
protocol-constituency-number = №
protocol-annex = Приложение { $number }
protocol-annex-regions = Голоса по регионам
protocol-annex-constituencies = Данные и исход по округам
protocol-in-annex = Данные каждого округа — в приложении { $number }.
protocol-regions-in-annex = Голоса по каждому региону — в приложении { $number }.
protocol-signatures = Подписи членов комиссии
protocol-must-sign = В комиссии { $members } { $members-plural ->
    [one] член
    [few] члена
   *[many] членов
}; нужно не менее { $must } { $must-plural ->
    [one] подписи
   *[other] подписей
}.
protocol-signature = Подпись
protocol-member-name = Фамилия, инициалы
protocol-seal = М. П.
protocol-drawn-up = Составлен
protocol-place = место
protocol-digital = Электронная подпись
protocol-digital-yes = действительна
protocol-digital-no = нет
protocol-digital-sufficient = Электронную подпись { $signed-plural ->
    [one] поставил
   *[other] поставили
} { $signed } { $signed-plural ->
    [one] член
    [few] члена
   *[many] членов
} комиссии; достаточно { $needed }.
protocol-digital-short = Электронную подпись { $signed-plural ->
    [one] поставил
   *[other] поставили
} { $signed } { $signed-plural ->
    [one] член
    [few] члена
   *[many] членов
} комиссии; нужно { $needed }.
protocol-dissent = { $name } прилагает особое мнение (signatures/{ $file }).
protocol-ink = Подписывать чернилами одного цвета. Исправления от руки не допускаются.
protocol-source = Контрольная сумма SHA-256 на каждом листе указывает на электронный экземпляр этих итогов.
protocol-page = Страница { $page } из { $pages }
protocol-record = SHA-256
