namespace Jarvis.Platform.Core;

/// <summary>The actions that follow a write of <see cref="AppDb"/>. None runs if the write fails, and none may throw.</summary>
internal sealed class AppDbTransaction
{
    private readonly List<Action> _commitActions = [];
    private readonly List<Action> _notifications = [];

    /// <summary>Runs the action before the next write can start, so that a cache changes in the order of the writes.</summary>
    public void OnCommit(Action action) => _commitActions.Add(action);

    /// <summary>Runs the action once the write lock is released, so that it can call other features.</summary>
    public void Notify(Action action) => _notifications.Add(action);

    internal void RunCommitActions() => _commitActions.ForEach(action => action());

    internal void RunNotifications() => _notifications.ForEach(action => action());
}
