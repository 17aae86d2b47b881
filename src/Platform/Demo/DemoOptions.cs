using System.ComponentModel.DataAnnotations;

namespace Jarvis.Platform.Demo;

/// <summary>
/// A simulated cluster in the server process, for trying Jarvis without a real cluster (<c>Demo:…</c>).
/// </summary>
public sealed class DemoOptions : IValidatableObject
{
    /// <summary>The scenario to simulate: homelab, three-nodes or fleet. Empty disables the demo.</summary>
    public string Scenario { get; set; } = "";

    /// <summary>
    /// Like <c>Demo:Scenario</c>, but only applies when Jarvis starts without any cluster. The demo is saved as if it
    /// had been added in the web UI, where it can be removed.
    /// </summary>
    public string First { get; set; } = "";

    /// <summary>
    /// Prepares the demo for a visitor: metric history, checked updates, an armed power plan, the Try it panel, and nodes
    /// and guests that stop and start within seconds. If false, the demo behaves like a newly added real cluster.
    /// </summary>
    public bool Showcase { get; set; } = true;

    /// <summary>Adds a simulated Home Assistant and simulated cameras to the demo.</summary>
    public bool SmartHome { get; set; }

    /// <summary>Number of nodes in the fleet scenario.</summary>
    [Range(1, 250)]
    public int? Nodes { get; set; }

    /// <summary>Number of guests in the fleet scenario.</summary>
    [Range(0, 50_000)]
    public int? Guests { get; set; }

    /// <summary>
    /// Loopback port of the simulator's admin API for fault injection. Empty disables the API; 0 picks a free port.
    /// </summary>
    [Range(0, 65_535)]
    public int? AdminPort { get; set; }

    /// <summary>
    /// Gives each simulated node its own host for terminals, files and commands, using Linux namespaces behind an
    /// OpenSSH server on loopback. Without namespaces, only terminals work: they open a shell on this machine as the
    /// user that runs the server.
    /// </summary>
    public bool Terminals { get; set; }

    /// <summary>
    /// Simulated seconds per real second. If the simulator runs as a separate process, give both the same clock origin.
    /// </summary>
    [Range(0.01, 100_000)]
    public double ClockSpeed { get; set; } = 1;

    /// <summary>The time from which <see cref="ClockSpeed"/> applies. Empty means the server's start.</summary>
    public DateTimeOffset? ClockOrigin { get; set; }

    /// <summary>Lets the times of the simulated backup jobs pass without a run.</summary>
    public bool SkipScheduledBackups { get; set; }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (First is not ("" or "homelab" or "three-nodes" or "fleet"))
        {
            yield return new(
                $"'{First}' is invalid: expected homelab, three-nodes, fleet or an empty value.",
                [nameof(First)]
            );
        }

        if (Scenario is not ("" or "homelab" or "three-nodes" or "fleet"))
        {
            yield return new(
                $"'{Scenario}' is invalid: expected homelab, three-nodes, fleet or an empty value.",
                [nameof(Scenario)]
            );
        }
        else if (Scenario != "fleet" && (Nodes ?? Guests) is not null)
        {
            yield return new(
                "Demo:Nodes and Demo:Guests can only be used when Demo:Scenario is fleet.",
                [Nodes is null ? nameof(Guests) : nameof(Nodes)]
            );
        }
    }
}
