namespace Jarvis.Platform.Core;

/// <summary>Reads the settings that secret storage needs, for the server and for commands that run without it.</summary>
internal static class SecretsSetup
{
    public static SecretProtector CreateProtector(IConfiguration configuration, string? dataFolder = null) =>
        new(
            dataFolder ?? configuration["Data:Folder"] ?? "data",
            new()
            {
                KeyFile = configuration["Secrets:KeyFile"],
                PreviousKeyFile = configuration["Secrets:PreviousKeyFile"],
            },
            Environment.GetEnvironmentVariable("CREDENTIALS_DIRECTORY")
        );

    public static ConfiguredFiles GetConfiguredFiles(IConfiguration configuration) =>
        new(configuration.AsEnumerable().Select(setting => setting.Value));
}
