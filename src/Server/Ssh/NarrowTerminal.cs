using System.Reflection;
using Renci.SshNet;
using Renci.SshNet.Common;

namespace Jarvis.Server.Ssh;

/// <summary>A terminal of SSH.NET whose host may send little ahead. The library allows 2 GB and has no setting for it: a host that is held
/// back then piles up megabytes, and copies all of them for each piece it sends. So this opens the channel in its place, by its own methods.</summary>
internal static class NarrowTerminal
{
    /// <summary>Bytes: what 50 MB/s need over 5 ms.</summary>
    private const uint Window = 256 * 1024;
    private const BindingFlags Inner =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DoNotWrapExceptions;
    private static readonly FieldInfo Channel = Find(typeof(ShellStream).GetField("_channel", Inner));
    private static readonly FieldInfo InitialWindow = Find(
        typeof(SshClient).Assembly.GetType("Renci.SshNet.Channels.Channel")?.GetField("_initialWindowSize", Inner)
    );

    /// <exception cref="SshException">The host gives no channel, terminal or shell.</exception>
    public static ShellStream Open(SshClient client, string kind, int columns, int rows, int buffer)
    {
        var session = Find(typeof(BaseClient).GetProperty("Session", Inner)).GetValue(client);
        var stream = Find(
            (ShellStream?)Activator.CreateInstance(typeof(ShellStream), Inner, null, [session, buffer, false], null)
        );
        var channel = Find(Channel.GetValue(stream));
        try
        {
            InitialWindow.SetValue(channel, Window);
            Find(InitialWindow.DeclaringType?.GetProperty("LocalWindowSize")).SetValue(channel, Window);
            Call("Open");
            if (Call("SendPseudoTerminalRequest", kind, (uint)columns, (uint)rows, 0u, 0u, null) is not true)
            {
                throw new SshException("it refused a terminal");
            }

            if (Call("SendShellRequest") is not true)
            {
                throw new SshException("it refused a shell");
            }

            return stream;
        }
        catch
        {
            stream.Dispose();
            throw;
        }

        object? Call(string method, params object?[] arguments) =>
            Find(channel.GetType().GetMethod(method, Inner)).Invoke(channel, Inner, null, arguments, null);
    }

    private static T Find<T>(T? part)
        where T : class =>
        part ?? throw new MissingMemberException("SSH.NET is built otherwise than the version this was written for.");
}
