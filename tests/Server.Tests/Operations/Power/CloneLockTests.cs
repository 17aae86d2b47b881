using Jarvis.Server.Operations.Power;

namespace Jarvis.Server.Tests.Operations.Power;

public sealed class CloneLockTests
{
    [Theory]
    [InlineData("vzclone", "create", true)]
    [InlineData("qmclone", "clone", true)]
    [InlineData("vzclone", "backup", false)]
    public void A_clone_task_of_the_source_may_hold_the_lock_of_the_copy(string type, string lockName, bool expected) =>
        Assert.Equal(
            expected,
            UnlockTools.MayHoldLock(
                new()
                {
                    Upid = "UPID",
                    Type = type,
                    Id = "106",
                },
                140,
                lockName
            )
        );
}
