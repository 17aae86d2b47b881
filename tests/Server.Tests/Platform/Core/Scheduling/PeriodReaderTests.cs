using System.Globalization;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class PeriodReaderTests
{
    [Theory]
    [InlineData("last night", 9, 9)]
    [InlineData("last night", 21, 9)]
    [InlineData("overnight", 21, 9)]
    [InlineData("tonight", 2, 9)]
    [InlineData("tonight", 21, 10)]
    public void A_night_starts_on_the_evening_that_the_user_means(string period, int hourNow, int startDay) =>
        Assert.Equal(
            new DateTimeOffset(2027, 3, startDay, 18, 0, 0, TimeSpan.Zero),
            new PeriodReader(period.Split(' ')).GetStart(new(2027, 3, 10, hourNow, 0, 0, TimeSpan.Zero))
        );

    [Theory]
    [InlineData("last night", 20, 8)]
    [InlineData("last night", 6, null)]
    [InlineData("since last night", 20, null)]
    [InlineData("last night and this morning", 20, null)]
    public void Last_night_ends_in_the_morning(string period, int hourNow, int? endHour) =>
        Assert.Equal(
            endHour,
            new PeriodReader(period.Split(' ')).GetEndOfNight(new(2027, 3, 10, hourNow, 0, 0, TimeSpan.Zero))?.Hour
        );

    // The 10th is a Wednesday.
    [Theory]
    [InlineData("on sunday", "07 00:00", "08 00:00")]
    [InlineData("since sunday", "07 00:00", null)]
    [InlineData("between 1 and 4 this morning", "10 01:00", "10 04:00")]
    [InlineData("between 1 and 4 pm", "09 13:00", "09 16:00")]
    [InlineData("from 22:30 to 2am", "09 22:30", "10 02:00")]
    [InlineData("on monday between 8 and 9", "08 08:00", "08 09:00")]
    public void A_weekday_or_two_clock_times_are_a_period(string period, string start, string? end)
    {
        var reader = new PeriodReader(period.Split(' '));
        var now = new DateTimeOffset(2027, 3, 10, 12, 0, 0, TimeSpan.Zero);

        Assert.Equal((start, end), (Format(reader.GetStart(now)), Format(reader.GetEnd(now))));

        static string? Format(DateTimeOffset? time) => time?.ToString("dd HH:mm", CultureInfo.InvariantCulture);
    }
}
