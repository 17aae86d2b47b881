namespace Jarvis.Safety;

/// <summary>
/// A path that the path policy allows to be read, at least in some guest. Its reader checks it again for the node or guest,
/// because only that can resolve symbolic links.
/// </summary>
public sealed record RemotePath
{
    private readonly PathPolicy _policy;

    private RemotePath(string value, PathPolicy policy)
    {
        Value = value;
        _policy = policy;
    }

    public static string Legal => "an absolute path, e.g. /var/log/syslog";

    public string Value { get; }

    public override string ToString() => Value;

    /// <exception cref="PathRefusedException">The path cannot be read.</exception>
    internal static RemotePath Parse(string text, PathPolicy pathPolicy) =>
        new(pathPolicy.ToReadInAnyGuest(text), pathPolicy);

    /// <exception cref="PathRefusedException">The path cannot be read on a node.</exception>
    internal void RequireReadableOnNode() => _policy.ToRead(Value);
}
