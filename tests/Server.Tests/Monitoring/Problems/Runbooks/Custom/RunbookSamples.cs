using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Monitoring.Problems;

/// <summary>Runbooks, incidents and a cluster with one guest, for tests that start no server.</summary>
internal static class RunbookSamples
{
    public const string SnapshotAndStart = """
        name: sample
        trigger:
          alert: guest-crashed
        steps:
          - tool: create_snapshot
            args:
              guest: ${guest}
              name: fix-${time}
          - tool: start_vm
            args:
              guest: ${guest}

        """;

    public static DateTimeOffset Now { get; } = new(2026, 6, 1, 12, 0, 0, TimeSpan.Zero);

    /// <summary>The server's tools. They are uninitialized and cannot run.</summary>
    public static ToolCatalogue Catalog { get; } =
        ToolCatalogue.Of(ToolDiscovery.ToolClasses.Select(RuntimeHelpers.GetUninitializedObject));

    public static Incident Crash { get; } =
        new()
        {
            Id = "i1",
            State = IncidentState.Diagnosing,
            Kind = AlertKinds.GuestCrashed,
            Cluster = "lab1",
            Target = "guest/102",
            Node = "pve1",
            Name = "web (102)",
            Severity = AlertSeverity.Critical,
            Summary = "web (102) stopped unexpectedly.",
            Alerts = ["a1"],
            OpenedAt = Now,
        };

    public static ParsedRunbook Parse(string yaml) => new RunbookParser(Catalog, ["restart-crashed-vm"], 3).Parse(yaml);

    public static CustomRunbook Load(string yaml)
    {
        var (definition, errors) = Parse(yaml);
        Assert.Empty(errors);
        return new(definition!, Now.AddDays(-1), Catalog);
    }

    /// <param name="text">The guest's name.</param>
    public static RunbookContext CreateContext(string text = "web") =>
        new()
        {
            Kind = Crash.Kind,
            Target = Crash.Target,
            Severity = AlertSeverity.Warning,
            OpenedAt = Now,
            ReadAsync = (_, _, _) => throw new InvalidOperationException("A custom runbook reads nothing."),
            Snapshot = new(
                1,
                new()
                {
                    Key = "lab1",
                    Nodes =
                    [
                        new()
                        {
                            Name = "pve1",
                            Status = NodeStatus.Online,
                            ObservedAt = Now,
                        },
                    ],
                    Guests =
                    [
                        new()
                        {
                            Vmid = 102,
                            Name = text,
                            Node = "pve1",
                            Type = GuestType.Vm,
                            Status = GuestStatus.Stopped,
                            Tags = ["web"],
                            Pool = "media",
                        },
                    ],
                    Storages = [],
                    Tasks = [],
                    Header = new()
                    {
                        Name = "lab1",
                        ObservedAt = Now,
                        UnreachableSince = null,
                        Error = null,
                        Quorate = true,
                        Version = null,
                        Access = null,
                        Observer = null,
                        CadenceSeconds = 10,
                    },
                }
            ),
        };
}
