using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Converts the server's configuration to the kernel's options.</summary>
internal static class SafetyOptionsMapper
{
    public static SafetyOptions Map(GateOptions options) =>
        new()
        {
            WritesPerHour = options.WritesPerHour,
            RequestsPerMinute = options.RequestsPerMinute,
            ApprovalLives = TimeSpan.FromMinutes(options.ApprovalMinutes),
            PlanWithin = TimeSpan.FromSeconds(options.PlanSeconds),
            Protected =
            [
                .. options.ProtectedGuests.Select(g =>
                    g.All(char.IsAsciiDigit) ? GuestRule() with { Id = g } : GuestRule() with { Name = g }
                ),
                .. options.ProtectedNodes.Select(n => new TargetRule { Kind = Kind.Node, Id = n }),
                .. options.ProtectedServices.Select(s => new TargetRule
                {
                    Kind = Kind.Service,
                    Name = ServiceUnit.TryParse(s, out var unit) ? unit.Value : s,
                }),
                .. options.ProtectedPools.Select(p => GuestRule() with { Pool = p }),
                .. options.ProtectedTags.Select(t => GuestRule() with { Tag = t }),
            ],
            TwoPersons = [.. options.TwoPersonTags.Select(t => GuestRule() with { Tag = t })],
        };

    private static TargetRule GuestRule() => new() { Kind = Kind.Guest };
}
