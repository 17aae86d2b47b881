using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

public sealed class TimeFormattingTests
{
    private static readonly DateTimeOffset Time = new(2026, 12, 5, 0, 15, 30, TimeSpan.FromHours(1));

    [Fact]
    public void A_time_is_converted_to_UTC()
    {
        Assert.Equal("2026-12-04 23:15\u00a0UTC", Timestamps.Format(Time));
        Assert.Equal("2026-12-04 23:15:30\u00a0UTC", Timestamps.FormatExact(Time));
        Assert.Equal("2026-12-04", Timestamps.FormatDate(Time));
        Assert.Equal("2026-12-04T23:15:30Z", Timestamps.FormatIso(Time));
        Assert.Equal("20261204-231530", Timestamps.FormatForName(Time));
    }

    [Theory]
    [InlineData("Europe/Berlin", "2026-12-05 00:15 (Europe/Berlin) to 2026-06-05 01:15:30 (Europe/Berlin).")]
    [InlineData("Etc/UTC", "2026-12-04 23:15 UTC to 2026-06-04 23:15:30 UTC.")]
    public void A_text_is_converted_with_the_offset_of_each_time(string zone, string expected)
    {
        var text = $"{Timestamps.Format(Time)} to {Timestamps.FormatExact(Time.AddMonths(-6))}.";

        Assert.Equal(expected, Timestamps.Localize(text, TimeZoneInfo.FindSystemTimeZoneById(zone)));
    }

    [Theory]
    [InlineData("Active: active (running) since Sat 2026-12-05 02:15:30 UTC")]
    [InlineData("2026-13-45 02:15\u00a0UTC")]
    public void Quoted_and_impossible_times_are_not_converted(string text) =>
        Assert.Equal(text, Timestamps.Localize(text, TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin")));

    [Fact]
    public void A_missing_time_is_unknown() => Assert.Equal("an unknown time", Timestamps.Format(null));

    [Theory]
    [InlineData(-180, "3 hours ago")]
    [InlineData(-117, "2 hours ago")]
    [InlineData(-78, "1 hour ago")]
    [InlineData(-59, "59 minutes ago")]
    [InlineData(-1, "1 minute ago")]
    [InlineData(0, "just now")]
    [InlineData(90, "in 90 minutes")]
    public void A_relative_time_has_a_direction(int minutes, string expected) =>
        Assert.Equal(expected, Timestamps.FormatRelative(Time.AddMinutes(minutes), Time));

    [Theory]
    [InlineData(1, "1 second", "1 minute", "1 s", "1s")]
    [InlineData(150, "2 minutes", "3 minutes", "2 min", "2m30s")]
    [InlineData(7_500, "2 hours", "125 minutes", "2 h 5 min", "2h5m")]
    public void Only_a_wait_is_rounded_up(int seconds, string words, string wait, string brief, string setting)
    {
        var duration = TimeSpan.FromSeconds(seconds);

        Assert.Equal(words, Durations.Format(duration));
        Assert.Equal(wait, Durations.FormatMinutes(duration));
        Assert.Equal(brief, Durations.FormatShort(duration));
        Assert.Equal(setting, Durations.FormatAsSetting(duration));
    }

    [Fact]
    public void An_age_agrees_with_the_time_since_the_event()
    {
        var age = TimeSpan.FromDays(5.6);

        Assert.Equal("5 days", Durations.FormatAge(age));
        Assert.Equal("5 days ago", Timestamps.FormatRelative(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch + age));
    }
}
