namespace Jarvis.Safety;

/// <summary>
/// A path on a host that the path policy allows to be read. Symbolic links can be resolved only on the host.
/// </summary>
public sealed record RemotePath
{
    private RemotePath(string value) => Value = value;

    public static string Legal => "an absolute path, e.g. /var/log/syslog";

    public string Value { get; }

    public override string ToString() => Value;

    /// <exception cref="PathRefusedException">The path cannot be read.</exception>
    internal static RemotePath Parse(string text, PathPolicy pathPolicy) => new(pathPolicy.ToRead(text));
}
