using System.Data.Common;
using System.Security.Cryptography;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>The last-resort handler: turns errors that an operator can fix into one line and an exit code.</summary>
internal static class CommandFailures
{
    private const string BinderAssembly = "Microsoft.Extensions.Configuration.Binder";

    /// <returns>Null for any other exception, which is a bug and keeps its stack trace.</returns>
    public static (int ExitCode, string Message)? Describe(string command, Exception error) =>
        error switch
        {
            ConfigurationException or InvalidOperationException { Source: BinderAssembly } => (
                HostingSetup.ConfigurationError,
                $"invalid configuration: {error.Message}"
            ),
            UnauthorizedAccessException => (
                CliCommands.Failed,
                $"{command} failed: {error.Message} Run the command as the user that owns the data folder, or "
                    + $"correct the permissions (current user: {Environment.UserName})."
            ),
            // systemd does not restart after this code, and a restart would not repair a damaged file.
            InvalidDataException when command == "serve" => (
                HostingSetup.ConfigurationError,
                $"{command} failed: {error.Message}"
            ),
            IOException or InvalidDataException or DbException or CryptographicException => (
                CliCommands.Failed,
                $"{command} failed: {error.Message}"
            ),
            AggregateException { InnerException: { } inner } => Describe(command, inner),
            _ => null,
        };
}
