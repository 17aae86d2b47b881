using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class StandingTitleTests
{
    [Theory]
    [InlineData("")]
    [InlineData(" The request ends with this report.")]
    public void A_period_in_the_question_does_not_end_the_title(string ending)
    {
        const string title = "Scheduled report: Is St. Louis up.";
        var request = new StandingRequest
        {
            Question = "is St. Louis up?",
            TimeZone = "UTC",
            CreatedAt = default,
            ExpiresAt = default,
        };

        Assert.Equal(title.Length, StandingReportWorker.FindTitleEnd(title + ending, request));
    }
}
