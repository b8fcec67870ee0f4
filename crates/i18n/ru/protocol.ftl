# Протокол о результатах на бумаге, который подписывает комиссия.

protocol-heading = Протокол о результатах голосования
protocol-day = День голосования
protocol-office = Выборная должность
protocol-question = Вопрос
protocol-constituency = Избирательный округ
protocol-part = Территория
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
office-akim = аким
office-senate = депутаты Сената
office-maslikhat = депутаты маслихата
protocol-figures = Комиссия установила
protocol-decision = Решение
protocol-words = Прописью
protocol-annex = Приложение { $number }
protocol-annex-regions = Голоса по регионам
protocol-annex-constituencies = Данные и исход по округам
protocol-in-annex = Данные по каждому из них приведены в приложении.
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
protocol-replaces = Настоящий протокол заменяет протокол с контрольной суммой SHA-256:
protocol-amends = Вопрос касается изменения Конституции.
protocol-stations = Учтено участков
protocol-cast = Подано бюллетеней
protocol-as-far-as-stated = по имеющимся данным
protocol-majority-of-regions = Большинство в регионах
protocol-took-part = Проголосовало
protocol-voted-for = За
protocol-lots = Жеребьёвки и решения
protocol-reason = Основание
protocol-outcome-changed = Исправления изменили результат.
protocol-accepted-in-all = { $finding }: всего принято { $accepted }. Полный перечень есть в электронном экземпляре.
protocol-party = Партия
protocol-of-them = Из них
protocol-annex-reading = { $warnings-any ->
    [no] Как прочитаны файлы
   *[yes] Как прочитаны файлы (предупреждений: { $warnings })
}
protocol-law-in-part = Отдельные нормы Закона о выборах на тот день определены по другим его редакциям.
protocol-new-protocols = Решение принято с учётом приведённых выше новых протоколов участков.
protocol-corrected = Решение принято с учётом приведённых выше исправлений.
protocol-rows-not-counted = Строк файлов, которые не учтены: { $rows }. Они перечислены в электронном экземпляре.
parts-title = Сводная таблица
parts-commission = Нижестоящая комиссия
parts-total = Итого
seated-title = Депутаты по партийным спискам
seated-position = Номер в списке
seated-name = Депутат
