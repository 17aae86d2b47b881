using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Platform.Core;

/// <summary>A value from a configuration source. The origin is a file, or the name of the source.</summary>
internal sealed record Setting(string Key, string Value, string Origin);

/// <summary>Reads a JSON configuration file into flat keys.</summary>
internal static class ConfigurationFile
{
    private static readonly JsonSerializerOptions UniqueKeys = new()
    {
        AllowDuplicateProperties = false,
        PropertyNameCaseInsensitive = true,
        AllowTrailingCommas = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
    };

    /// <summary>Returns the file's settings, or null if the file does not exist.</summary>
    /// <exception cref="ConfigurationException">The file cannot be read or is not valid.</exception>
    public static IReadOnlyList<Setting>? Read(string path)
    {
        if (Directory.Exists(path))
        {
            throw new ConfigurationException($"{path} is a folder. Name a JSON file.");
        }

        try
        {
            return Parse(path, TextFile.Read(path).ReplaceLineEndings("\n"));
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
        catch (UnauthorizedAccessException e)
        {
            throw new ConfigurationException(
                $"{path} cannot be read: permission denied for user {Environment.UserName}. "
                    + $"Run the command as the service user, or correct the file's permissions.",
                e
            );
        }
        catch (IOException e)
        {
            throw new ConfigurationException($"{path} cannot be read: {e.Message}", e);
        }
    }

    private static List<Setting> Parse(string path, string json)
    {
        try
        {
            using var stream = new MemoryStream(Encoding.UTF8.GetBytes(json));
            var configuration = new ConfigurationBuilder().AddJsonStream(stream).Build();
            RefuseDuplicateKeys(path, json);
            return
            [
                .. from pair in configuration.AsEnumerable()
                let names = pair.Key.Split(':', StringSplitOptions.TrimEntries)
                where pair.Value is not null && !names.Any(IsComment)
                select new Setting(string.Join(':', names), pair.Value ?? "", path),
            ];
        }
        catch (JsonException e)
        {
            throw new ConfigurationException($"{path}, {JsonSyntaxError.Describe(json, e)}");
        }
        catch (Exception e) when (e is FormatException or InvalidOperationException)
        {
            throw new ConfigurationException($"{path}: {e.Message}", e);
        }
    }

    /// <summary>The configuration provider lets an empty list or object replace an earlier value of the same key.</summary>
    private static void RefuseDuplicateKeys(string path, string json)
    {
        try
        {
            _ = JsonSerializer.Deserialize<JsonNode>(json, UniqueKeys);
        }
        catch (Exception e) when (e is JsonException or ArgumentException)
        {
            throw new ConfigurationException($"{path} has a duplicate key. Remove one of the two. {e.Message}");
        }
    }

    private static bool IsComment(string name) =>
        name.StartsWith("//", StringComparison.Ordinal) || name is "$schema" or "_comment";
}
