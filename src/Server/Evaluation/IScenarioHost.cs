using Jarvis.Safety;

namespace Jarvis.Server.Evaluation;

/// <summary>A server with a simulated cluster and the account <see cref="Sandbox.User"/>, on which a scenario is played.</summary>
internal interface IScenarioHost
{
    IServiceProvider Services { get; }

    Caller.Model ModelCaller { get; }

    /// <summary>One turn of a polling loop: lets the server work, and skips ahead while a Proxmox task is running.</summary>
    Task TickAsync(CancellationToken cancellationToken);
}
