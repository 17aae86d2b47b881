using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class LongRunTrackerTests
{
    private static readonly LongRunKind Update = new("update");
    private static readonly LongRunKind Shutdown = new("shutdown");

    private readonly LongRunTracker _runs = new();

    [Fact]
    public void An_exclusive_run_excludes_only_its_kind_in_its_cluster()
    {
        using var first = _runs.TryBeginExclusive(Update, "lab", call: null);
        using var second = _runs.TryBeginExclusive(Update, "lab", call: null);
        using var otherCluster = _runs.TryBeginExclusive(Update, "rack", call: null);
        using var otherKind = _runs.TryBeginExclusive(Shutdown, "lab", call: null);

        Assert.Null(second);
        Assert.Equal([first!, otherCluster!, otherKind!], _runs.All);
    }

    [Fact]
    public void An_ended_run_neither_pauses_nor_ends_the_next_one()
    {
        var first = _runs.TryBeginExclusive(Update, "lab", call: null)!;
        first.RequestPause("the power is out");
        first.Dispose();
        using var next = _runs.TryBeginExclusive(Update, "lab", call: null);

        first.Dispose();

        Assert.Null(next!.PauseReason);
        Assert.Same(next, _runs.Find(Update, "lab"));
        Assert.Null(_runs.TryBeginExclusive(Update, "lab", call: null));
    }
}
