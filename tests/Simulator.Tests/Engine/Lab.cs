using Jarvis.Simulator.Engine;
using Jarvis.Simulator.Scenarios;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Simulator.Tests.Engine;

/// <summary>A small test cluster with a manual clock.</summary>
internal sealed class Lab
{
    public const string Root = "root@pam";
    public static readonly DateTimeOffset Noon = new(2026, 3, 4, 12, 0, 0, TimeSpan.Zero);

    public Lab(int seed = 1, string scenario = "three-nodes", DateTimeOffset? start = null)
    {
        Clock = new FakeTimeProvider(start ?? Noon);
        Cluster = new VirtualCluster(Clock, seed, ScenarioCatalog.Load(scenario));
    }

    public FakeTimeProvider Clock { get; }
    public VirtualCluster Cluster { get; }

    public VirtualGuest Guest(int vmid) => Cluster.Guests[vmid];

    public VirtualNode Node(string name) => Cluster.Nodes[name];

    public void AdvanceSeconds(double seconds)
    {
        Clock.Advance(TimeSpan.FromSeconds(seconds));
        Cluster.Read(_ => true);
    }

    public bool AdvanceUntil(Func<bool> condition, double timeoutSeconds = 600)
    {
        for (var t = 0.0; t < timeoutSeconds && !condition(); t++)
        {
            AdvanceSeconds(1);
        }

        return condition();
    }

    /// <summary>Advances the clock until the task has finished and returns its exit status.</summary>
    public string WaitForTask(string upid, double timeoutSeconds = 3600)
    {
        var task = Cluster.Tasks.Find(upid) ?? throw new InvalidOperationException(upid);
        Assert.True(
            AdvanceUntil(() => !task.Running, timeoutSeconds),
            $"{task.Id} is still running after {timeoutSeconds} s"
        );
        return task.ExitStatus ?? "";
    }

    public string RunTask(Func<VirtualCluster, string> action) => WaitForTask(Cluster.Read(action));

    public static PveException AssertRefused(Action action) => Assert.Throws<PveException>(action);
}
