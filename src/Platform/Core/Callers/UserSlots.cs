namespace Jarvis.Platform.Core;

/// <summary>Counts the concurrent uses of a shared resource, so that one user cannot occupy all of it.</summary>
internal sealed class UserSlots(int maxPerUser, int maxTotal = int.MaxValue)
{
    private readonly Lock _lock = new();
    private readonly List<string> _users = [];

    /// <summary>Returns false if a limit is reached. Otherwise the use counts until <see cref="Release"/> is called.</summary>
    public bool TryAcquire(string user)
    {
        lock (_lock)
        {
            if (_users.Count >= maxTotal || _users.Count(other => other == user) >= maxPerUser)
            {
                return false;
            }

            _users.Add(user);
            return true;
        }
    }

    public void Release(string user)
    {
        lock (_lock)
        {
            _users.Remove(user);
        }
    }
}
