using System.Collections.Concurrent;
using Jarvis.Platform.Auth;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.Hosts;

/// <summary>Holds the open terminals, and limits the number of terminals and graphical consoles.</summary>
internal sealed class TerminalSessionRegistry(IOptions<TerminalOptions> options)
{
    private readonly ConcurrentDictionary<string, TerminalSession> _terminals = new(StringComparer.Ordinal);
    private readonly List<string> _slotOwners = [];

    public ICollection<TerminalSession> All => _terminals.Values;

    /// <summary>Adds a terminal whose slot is reserved.</summary>
    public void Add(TerminalSession terminal) => _terminals[terminal.Id] = terminal;

    /// <summary>Finds one of the user's open or recently ended terminals.</summary>
    public TerminalSession? Find(string id, CurrentUser user) =>
        _terminals.GetValueOrDefault(id) is { } terminal && terminal.IsOwnedBy(user) ? terminal : null;

    /// <summary>Counts a terminal or graphical console against the limits. Returns null on success.</summary>
    public TerminalRefusal? ReserveSlot(string userName)
    {
        lock (_slotOwners)
        {
            if (_slotOwners.Count(p => p == userName) >= options.Value.PerPerson && !EvictEndedTerminal(userName))
            {
                return new(
                    "TOO_MANY_TERMINALS",
                    $"{userName} already has {options.Value.PerPerson} terminals open. Close one first."
                );
            }

            if (_slotOwners.Count >= options.Value.InAll && !EvictEndedTerminal(null))
            {
                return new(
                    "TOO_MANY_TERMINALS",
                    $"The server's limit of {options.Value.InAll} open terminals is reached. One must be closed first."
                );
            }

            _slotOwners.Add(userName);
            return null;
        }
    }

    /// <summary>An ended terminal keeps its slot so that its client can reconnect, until the slot is needed.</summary>
    private bool EvictEndedTerminal(string? userName) =>
        _terminals
            .Values.Where(s =>
                s.DetachedTime is not null && s.Ended.IsCompleted && (userName is null || s.UserName == userName)
            )
            .MaxBy(s => s.DetachedTime)
            is { } oldest
        && TryRemove(oldest);

    /// <summary>Returns false if the terminal's program is still running.</summary>
    public bool TryRemove(TerminalSession session)
    {
        if (!session.Ended.IsCompleted)
        {
            return false;
        }

        if (_terminals.TryRemove(session.Id, out _))
        {
            ReleaseSlot(session.UserName);
        }

        return true;
    }

    public void ReleaseSlot(string userName)
    {
        lock (_slotOwners)
        {
            _slotOwners.Remove(userName);
        }
    }
}
