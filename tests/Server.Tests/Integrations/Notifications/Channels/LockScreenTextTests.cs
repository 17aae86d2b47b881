using Jarvis.Integrations.Notifications;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Tests.Integrations.Notifications;

public sealed class LockScreenTextTests
{
    [Theory]
    [InlineData("Cause: The disk is full.\n\nCPU usage before: 2%", "Cause: The disk is full.")]
    [InlineData("One.\nTwo.\nThree.\nFour.", "One.\nTwo.\nThree.")]
    [InlineData("", "")]
    public void A_problem_keeps_three_lines_of_its_first_paragraph(string text, string expected) =>
        Assert.Equal(expected, LockScreenText.Create(CreateMessage(text)));

    [Fact]
    public void A_long_line_ends_after_a_sentence_or_a_word()
    {
        var words = string.Join(' ', Enumerable.Repeat("word", 40));

        Assert.Equal("Add a disk.", LockScreenText.Create(CreateMessage($"Add a disk. {words}.")));
        Assert.Equal($"{words[..119]}…", LockScreenText.Create(CreateMessage(words)));
    }

    [Fact]
    public void A_message_without_a_problem_page_stays_whole()
    {
        const string text = "One.\n\nTwo.\nThree.\nFour.";

        Assert.Equal(text, LockScreenText.Create(CreateMessage(text, hasDetailsPage: false)));
    }

    private static OutboundMessage CreateMessage(string text, bool hasDetailsPage = true) =>
        new(
            "1",
            new()
            {
                Thread = "p1",
                HasDetailsPage = hasDetailsPage,
                Kind = NotificationKind.Problem,
                Severity = Severity.Warning,
                Title = "web (101) has a failed backup",
                Text = text,
                At = DateTimeOffset.UnixEpoch,
            }
        );
}
