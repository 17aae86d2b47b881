using System.Net;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>Checks that the server with these settings is ready. This is the container image's health check.</summary>
internal static class HealthCommand
{
    public static async Task<int> RunAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var builder = HostingSetup.CreateBuilder(args.Settings);
        if (!builder.TryConfigure(args.Console.Error))
        {
            return CliCommands.Failed;
        }

        var server = builder.Configuration.GetSection("Server").Get<ServerOptions>() ?? new();
        var tls = builder.Configuration.GetSection("Tls").Get<TlsOptions>() ?? new();
        var listener = new IPEndPoint(server.Listen ?? IPAddress.Loopback, server.Port);
        string problem;
        try
        {
            var status = await LocalHealthClient.GetStatusAsync(
                listener,
                ListenerSetup.TerminatesTls(server, tls),
                LocalHealthClient.ReadyPath,
                cancellationToken
            );
            if (status == HttpStatusCode.OK)
            {
                await args.Console.Output.WriteLineAsync($"Jarvis is ready on {listener}.");
                return 0;
            }

            problem = $"{LocalHealthClient.ReadyPath} returned HTTP {(int)status}";
        }
        catch (HttpRequestException e)
        {
            problem = e.Message.TrimEnd('.');
        }

        await args.Console.Error.WriteLineAsync(
            $"jarvis: the server on {listener} is not ready: {problem}. Check its log, or run 'jarvis doctor'."
        );
        return CliCommands.Failed;
    }
}
