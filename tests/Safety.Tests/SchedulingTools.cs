using System.Collections.Concurrent;
using System.ComponentModel;

namespace Jarvis.Safety.Tests;

/// <summary>A tool that creates schedules, and the callers of the schedules that it created.</summary>
internal sealed class SchedulingTools
{
    public ConcurrentQueue<Caller.Schedule> Created { get; } = new();

    public static string Request(string tool, string args) => $$"""{"tool":"{{tool}}","args":{{args}}}""";

    [Tool(Tier.Red, Outside = false), ClusterWide, Description("Schedules a call.")]
    public Planned<string> CreateSchedule(string tool, ToolArguments args) =>
        new(new() { Summary = "Run every day:", Schedules = new(tool, args.Json) }, (run, _) =>
        {
            Created.Enqueue(
                new()
                {
                    Id = run.AuditId,
                    Owner = run.Caller.Person!,
                    Role = run.Caller.Role,
                    Access = run.Caller.Access,
                    Approval = run.ScheduleApproval!,
                }
            );
            return Task.FromResult($"scheduled {tool} {args.Json}");
        });

    [Tool(Tier.Red, Outside = false, MinRole = Role.Admin), ClusterWide, Description("Needs an administrator.")]
    public string Administer() => $"{Created.Count} schedules";

    [Tool(Tier.Yellow, Outside = false), Description("Looks inside a guest.")]
    public string Inspect([Target(Kind.Guest, Effect = Effect.Reads)] GuestRef guest) =>
        $"{guest.Id}: {Created.Count} schedules";

    [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Acts on a cluster without naming a target.")]
    public string Tidy(ClusterKey? cluster = null) => $"{cluster}: {Created.Count} schedules";
}
