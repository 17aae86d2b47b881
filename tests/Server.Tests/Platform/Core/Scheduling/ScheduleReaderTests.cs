using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class ScheduleReaderTests
{
    private static readonly TimeZoneInfo Berlin = TimeZones.Parse("Europe/Berlin");
    private static readonly DateTimeOffset Now = new(2027, 1, 6, 12, 0, 0, TimeSpan.Zero);

    /// <summary>A text, and its reading or "!" and a part of its refusal.</summary>
    private static readonly string[][] Phrases = [.. PhraseFile.Read("schedule-phrases.tsv")];

    [Fact]
    public void Every_phrase_has_its_labelled_reading()
    {
        var mismatches =
            from row in Phrases
            let actual = Describe(row[0])
            where
                row[1][0] is '!'
                    ? actual[0] is not '!' || !actual.Contains(row[1][1..], StringComparison.Ordinal)
                    : actual != row[1]
            select $"{row[0]}: expected {row[1]}, got {actual}";

        Assert.False(mismatches.Any(), string.Join('\n', mismatches));
    }

    [Fact]
    public void Every_example_in_a_refusal_is_accepted()
    {
        var examples = Phrases
            .Select(row => Describe(row[0]))
            .SelectMany(reply => reply.Split('“').Skip(1).Select(part => part.Split('”')[0]))
            .Except(["am", "pm", "night"], StringComparer.Ordinal)
            .ToList();

        Assert.NotEmpty(examples);
        // One example is a fixed date.
        Assert.All(examples, example => ScheduleReader.Read(example, Berlin, Now).RequireRuns(Now.AddYears(-1), 1));
    }

    [Fact]
    public void The_calendar_event_of_a_phrase_has_the_same_runs()
    {
        var pairs = (
            from row in Phrases
            where row[1][0] is not '!' && ScheduleReader.Read(row[0], Berlin, Now).IsRecurring
            let timing = ScheduleReader.Read(row[0], Berlin, Now)
            let text = CalendarEvent.Format(timing.Recurrence!)
            where text is not null
            select (Timing: timing, Event: CalendarEvent.Parse(text)!.ToTiming(Berlin))
        ).ToList();

        Assert.True(pairs.Count > 60);
        Assert.All(pairs, p => Assert.Equal(p.Timing.GetRunsAfter(Now).Take(40), p.Event.GetRunsAfter(Now).Take(40)));
    }

    [Fact]
    public void Any_sequence_of_time_words_is_read_or_refused_with_a_reason()
    {
        var words = Phrases.SelectMany(row => row[0].Split(' ')).ToArray();
        var texts = Enumerable
            .Range(0, 20_000)
            .Select(i =>
                Enumerable.Range(1, 1 + (i % 4)).Select(n => words[((i * n * 7919) + (i / n / 31)) % words.Length])
            )
            .Select(parts => string.Join(' ', parts));

        Assert.All(texts, text => Assert.NotEmpty(Describe(text)));
    }

    [Theory]
    [InlineData("21:00", "21:00")]
    [InlineData(" sat *-1..7 15:00 ", "sat *-1..7 15:00")]
    [InlineData("every monday and thursday at 1am", "mon,thu 01:00")]
    [InlineData("every 6 hours", "0/6:00")]
    [InlineData("30 2 1 * *", "*-*-01 02:30")]
    [InlineData("weekdays at 9pm utc", "mon..fri 21:00 UTC")]
    public void A_backup_job_gets_a_calendar_event(string text, string expected) =>
        Assert.Equal(expected, ScheduleReader.ReadCalendarEvent(text));

    [Theory]
    [InlineData("last day of the month")]
    [InlineData("0 2 1 * 1")]
    [InlineData("tomorrow at 3")]
    public void A_backup_job_refuses_what_a_calendar_event_cannot_express(string text) =>
        Assert.Throws<FormatException>(() => ScheduleReader.ReadCalendarEvent(text));

    [Fact]
    public void A_stored_expression_with_both_day_fields_keeps_its_runs()
    {
        var timing = ScheduleTiming.FromStored("0 2 1 * 1", "UTC");

        Assert.Equal([2, 3, 11], timing.GetRunsAfter(Now).Take(3).Select(at => at.Month));
        Assert.Equal("on the 1st of every month, if it is a Monday, at 02:00", timing.Describe());
    }

    [Fact]
    public void A_utc_suffix_replaces_the_time_zone() =>
        Assert.Equal(Now.AddHours(9), ScheduleReader.Read("mon..fri 21:00 UTC", Berlin, Now).GetNext(Now));

    private static string Describe(string text)
    {
        try
        {
            var timing = ScheduleReader.Read(text, Berlin, Now);
            timing.RequireRuns(Now, 1);
            return timing.Describe();
        }
        catch (FormatException e)
        {
            return $"!{e.Message}";
        }
    }
}
