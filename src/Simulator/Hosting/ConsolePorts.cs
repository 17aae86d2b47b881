using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Hosting;

/// <summary>Console ports reserved by termproxy and vncproxy until a WebSocket claims them.</summary>
internal sealed class ConsolePorts(SimulatorOptions options)
{
    public const int VncPasswordLength = 8;
    private const int FirstPort = 5900;
    private const int PortCount = 100;

    // Proxmox's passwords consist of the characters from '!' to '`'.
    private static readonly char[] PasswordCharacters = [.. Enumerable.Range('!', 64).Select(code => (char)code)];
    private readonly ConcurrentDictionary<int, Reservation> reservations = new();
    private int next = -1;

    /// <summary>Whether a local shell may be opened.</summary>
    public bool ShellsEnabled => options.Terminal;

    /// <summary>The VNC server that replaces the built-in screen, if any.</summary>
    public IPEndPoint? VncServer => options.VncServer;

    public string CreateVncPassword() =>
        options.VncPassword ?? RandomNumberGenerator.GetString(PasswordCharacters, VncPasswordLength);

    /// <param name="path">The ACL path that the ticket is valid for.</param>
    /// <param name="user">The ticket's owner.</param>
    /// <param name="ticket">The issued ticket.</param>
    /// <param name="vncPassword">The VNC password, or null for a text terminal.</param>
    /// <param name="worker">The task that runs while a client is connected.</param>
    public int Reserve(string path, string user, string ticket, string? vncPassword, TaskContext worker)
    {
        var port = FirstPort + ((Interlocked.Increment(ref next) & int.MaxValue) % PortCount);
        reservations[port] = new Reservation(path, user, ticket, vncPassword, worker);
        return port;
    }

    /// <summary>Whether no client has connected with the ticket yet.</summary>
    public bool IsUnclaimed(int port, string ticket) =>
        reservations.TryGetValue(port, out var reservation) && reservation.Ticket == ticket;

    /// <summary>Removes and returns the port's reservation if the path and ticket match.</summary>
    public Reservation? Claim(int port, string path, string ticket) =>
        reservations.TryGetValue(port, out var reservation)
        && reservation.Path == path
        && reservation.Ticket == ticket
        && reservations.TryRemove(new(port, reservation))
            ? reservation
            : null;

    internal sealed record Reservation(
        string Path,
        string User,
        string Ticket,
        string? VncPassword,
        TaskContext Worker
    );
}
