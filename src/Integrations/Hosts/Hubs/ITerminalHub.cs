namespace Jarvis.Integrations.Hosts;

/// <summary>The server methods of <c>/hubs/terminal</c> (MessagePack). A connection has one terminal.</summary>
public interface ITerminalHub
{
    /// <summary>
    /// Opens a terminal. <see cref="ITerminalHubClient.Ready"/> or <see cref="ITerminalHubClient.Failed"/> follows.
    /// </summary>
    /// <param name="cluster">The cluster's key.</param>
    /// <param name="target">
    /// <c>node/NAME</c>, <c>guest/VMID</c> for the best available access method, or <c>console/VMID</c> for the guest's
    /// Proxmox console.
    /// </param>
    /// <param name="columns">The terminal width.</param>
    /// <param name="rows">The terminal height.</param>
    Task Start(string cluster, string target, int columns, int rows);

    /// <summary>
    /// Reattaches to a terminal whose connection was lost less than a minute ago. The output after the cursor is
    /// replayed as far as it is still buffered.
    /// </summary>
    Task Attach(string sessionId, long cursor);

    /// <summary>
    /// Sends keyboard input. At most 256 KiB may be unacknowledged, see <see cref="ITerminalHubClient.Taken"/>.
    /// </summary>
    Task Input(byte[] bytes);

    Task Resize(int columns, int rows);

    /// <summary>
    /// Acknowledges that the output up to this cursor was rendered. The terminal pauses if the client falls far behind.
    /// </summary>
    Task Drawn(long cursor);

    /// <summary>Closes the terminal and ends its processes. On a Proxmox console they keep running.</summary>
    Task Stop();
}

/// <summary>The client methods of <c>/hubs/terminal</c>.</summary>
public interface ITerminalHubClient
{
    /// <summary>
    /// Precedes <see cref="Ready"/> if the terminal is the guest's Proxmox console, which stays signed in after it closes.
    /// </summary>
    Task UsesConsole();

    /// <summary>The terminal is open.</summary>
    /// <param name="sessionId">The id for reattaching.</param>
    /// <param name="title">The display title.</param>
    /// <param name="past">
    /// Output up to this cursor is a replay. The client must not respond to terminal queries in it.
    /// </param>
    Task Ready(string sessionId, string title, long past);

    /// <summary>Raw output from the host, split at arbitrary byte boundaries, and the cursor after it.</summary>
    Task Output(byte[] bytes, long cursor);

    /// <summary>Acknowledges that this many more input bytes were delivered to the host.</summary>
    Task Taken(int bytes);

    /// <summary>The program exited. The code is null if a signal killed it.</summary>
    Task Exited(int? code);

    Task Failed(string code, string message, string traceId);
}
