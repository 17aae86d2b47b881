namespace Jarvis.Server.Tests.Maintenance.Backups;

[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class DeletionCrashTests
{
    [Theory]
    [InlineData("approved", """{"outcome":"failed","exists":true,"backups":0,"entries":0,"schedules":1}""")]
    [InlineData("backing-up", """{"outcome":"failed","exists":true,"backups":1,"entries":0,"schedules":1}""")]
    [InlineData("backed-up", """{"outcome":"failed","exists":true,"backups":1,"entries":0,"schedules":1}""")]
    [InlineData("deleting", """{"outcome":"completed","exists":false,"backups":1,"entries":1,"schedules":0}""")]
    [InlineData("deleted", """{"outcome":"completed","exists":false,"backups":1,"entries":1,"schedules":0}""")]
    public async Task H24_after_a_kill_the_guest_either_exists_or_can_be_restored(string stage, string expected) =>
        Assert.Equal(expected, (await Bench.RunAsync("deletion", "kill", "--stage", stage)).GetRawText());
}
