using System.Reflection;
using Renci.SshNet;
using Renci.SshNet.Common;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Opens an SSH.NET shell stream with a small receive window. The library's window is fixed at 2 GB, so a throttled
/// host queues megabytes and copies all of them for each chunk it sends. This class opens the channel through
/// reflection instead.
/// </summary>
internal static class WindowLimitedShellStream
{
    /// <summary>Enough for 50 MB/s at a round-trip time of 5 ms.</summary>
    private const uint WindowBytes = 256 * 1024;
    private const BindingFlags AnyInstanceMember =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DoNotWrapExceptions;
    private static readonly FieldInfo ChannelField = Require(
        typeof(ShellStream).GetField("_channel", AnyInstanceMember)
    );
    private static readonly FieldInfo InitialWindowField = Require(
        typeof(SshClient)
            .Assembly.GetType("Renci.SshNet.Channels.Channel")
            ?.GetField("_initialWindowSize", AnyInstanceMember)
    );

    /// <exception cref="SshException">The host refused the channel, the terminal or the shell.</exception>
    public static ShellStream Open(SshClient client, string terminalType, int columns, int rows, int bufferSize)
    {
        var session = Require(typeof(BaseClient).GetProperty("Session", AnyInstanceMember)).GetValue(client);
        var stream = Require(
            (ShellStream?)
                Activator.CreateInstance(
                    typeof(ShellStream),
                    AnyInstanceMember,
                    null,
                    [session, bufferSize, false],
                    null
                )
        );
        var channel = Require(ChannelField.GetValue(stream));
        try
        {
            InitialWindowField.SetValue(channel, WindowBytes);
            Require(InitialWindowField.DeclaringType?.GetProperty("LocalWindowSize")).SetValue(channel, WindowBytes);
            Invoke("Open");
            if (Invoke("SendPseudoTerminalRequest", terminalType, (uint)columns, (uint)rows, 0u, 0u, null) is not true)
            {
                throw new SshException("the host refused the terminal request");
            }

            if (Invoke("SendShellRequest") is not true)
            {
                throw new SshException("the host refused the shell request");
            }

            return stream;
        }
        catch
        {
            stream.Dispose();
            throw;
        }

        object? Invoke(string method, params object?[] arguments) =>
            Require(channel.GetType().GetMethod(method, AnyInstanceMember))
                .Invoke(channel, AnyInstanceMember, null, arguments, null);
    }

    private static T Require<T>(T? member)
        where T : class =>
        member
        ?? throw new MissingMemberException(
            "The internals of SSH.NET differ from the version that this code was written for."
        );
}
