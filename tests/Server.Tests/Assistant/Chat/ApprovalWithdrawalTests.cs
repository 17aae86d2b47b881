using Jarvis.Server.Assistant.Chat;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class ApprovalWithdrawalTests
{
    [Theory]
    [InlineData("Stop VM 101 (web) on pve1.", "pve1", true)]
    [InlineData("Upgrade pve1: 3 packages.", "pve1", true)]
    [InlineData("Stop VM 101 (web) on pve1.", "web", true)]
    [InlineData("Stop db.lan.", "db.lan", true)]
    [InlineData("Stop db.lan.", "db", false)]
    [InlineData("Stop VM 101 (web) on pve10.", "pve1", false)]
    public void A_name_matches_a_whole_word_of_the_plan_summary(string summary, string name, bool expected) =>
        Assert.Equal(expected, ChatApprovalService.MentionsAny(summary, [name]));
}
