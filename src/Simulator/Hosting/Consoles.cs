using System.Collections.Concurrent;

namespace Jarvis.Simulator.Hosting;

/// <summary>Console ports handed out by termproxy and vncproxy until a websocket takes them.</summary>
internal sealed class Consoles(bool shells)
{
    private const int FirstPort = 5900;
    private const int Ports = 100;
    private readonly ConcurrentDictionary<int, Seat> seats = new();
    private int next = -1;

    /// <summary>Whether a local shell may be opened.</summary>
    public bool Shells => shells;

    /// <param name="path">What the ticket is for.</param>
    /// <param name="user">Whose it is.</param>
    /// <param name="ticket">As it was given out.</param>
    /// <param name="isText">Whether a terminal answers there, or a screen.</param>
    /// <param name="worker">Runs as long as somebody sits there.</param>
    public int Open(string path, string user, string ticket, bool isText, TaskRun worker)
    {
        var port = FirstPort + ((Interlocked.Increment(ref next) & int.MaxValue) % Ports);
        seats[port] = new Seat(path, user, ticket, isText, worker);
        return port;
    }

    /// <summary>Whether nobody has come for the ticket yet.</summary>
    public bool Waits(int port, string ticket) => seats.TryGetValue(port, out var seat) && seat.Ticket == ticket;

    /// <summary>Takes the seat if the ticket is the one that was given out for it.</summary>
    public Seat? Take(int port, string path, string ticket) =>
        seats.TryGetValue(port, out var seat)
        && seat.Path == path
        && seat.Ticket == ticket
        && seats.TryRemove(new(port, seat))
            ? seat
            : null;

    internal sealed record Seat(string Path, string User, string Ticket, bool IsText, TaskRun Worker);
}
