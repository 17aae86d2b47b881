using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Jarvis.Server.Platform.Configuration;

/// <summary>A value from a configuration source. The origin is a file and line, or the name of the source.</summary>
internal sealed record Setting(string Key, string Value, string Origin);

/// <summary>
/// Reads a JSON configuration file into flat keys. Unlike the framework's reader, it keeps the line of each key for
/// errors and warnings.
/// </summary>
internal sealed class ConfigurationFile
{
    internal const int MaxBytes = 1024 * 1024;

    private readonly string _path;
    private readonly byte[] _json;
    private readonly List<Setting> _settings = [];
    private readonly Dictionary<string, int> _lines = new(StringComparer.OrdinalIgnoreCase);
    private int _line = 1;
    private int _countedBytes;

    private ConfigurationFile(string path, string text)
    {
        _path = path;
        _json = Encoding.UTF8.GetBytes(text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n'));
    }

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
            return new ConfigurationFile(path, Decode(path, ReadBytes(path))).Parse();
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

    private static byte[] ReadBytes(string path)
    {
        using var file = File.OpenRead(path);
        using var content = new MemoryStream();
        var buffer = new byte[4096];
        while (file.Read(buffer) is var count and > 0)
        {
            content.Write(buffer, 0, count);
            if (content.Length > MaxBytes)
            {
                throw new ConfigurationException($"{path} is larger than the limit of 1 MiB.");
            }
        }

        return content.ToArray();
    }

    private static string Decode(string path, byte[] bytes)
    {
        // JSON starts with an ASCII character, so a zero byte beside it identifies UTF-16 without a byte order mark.
        var encoding = bytes switch
        {
            [> 0, 0, ..] => Encoding.Unicode,
            [0, > 0, ..] => Encoding.BigEndianUnicode,
            _ => Encoding.UTF8,
        };
        using var reader = new StreamReader(new MemoryStream(bytes), encoding, detectEncodingFromByteOrderMarks: true);
        var text = reader.ReadToEnd();
        return string.IsNullOrWhiteSpace(text)
            ? throw new ConfigurationException($"{path}, line 1: the file is empty. Write {{}} for no settings.")
            : text;
    }

    private List<Setting> Parse()
    {
        var reader = new Utf8JsonReader(
            _json,
            new JsonReaderOptions { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true }
        );
        try
        {
            if (!reader.Read() || reader.TokenType != JsonTokenType.StartObject)
            {
                throw Error(LineAt(reader.TokenStartIndex), "the settings must be a JSON object: { … }.");
            }

            ReadObject(ref reader, "");

            // Throws if anything follows the closing brace.
            _ = reader.Read();
            return _settings;
        }
        catch (JsonException e)
        {
            throw Error((int)(e.LineNumber ?? 0) + 1, DescribeSyntaxError(e, reader.TokenType));
        }
        catch (InvalidOperationException)
        {
            throw Error(LineAt(reader.TokenStartIndex), "a \\u escape is not a valid character.");
        }
    }

    private void ReadObject(ref Utf8JsonReader reader, string prefix)
    {
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = (reader.GetString() ?? "").Trim();
            reader.Read();
            if (name.StartsWith("//", StringComparison.Ordinal) || name is "$schema" or "_comment")
            {
                reader.Skip();
                continue;
            }

            ReadValue(ref reader, prefix + name);
        }
    }

    private void ReadValue(ref Utf8JsonReader reader, string key)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.StartObject:
                ReadObject(ref reader, $"{key}:");
                break;
            case JsonTokenType.StartArray:
                for (var index = 0; reader.Read() && reader.TokenType != JsonTokenType.EndArray; index++)
                {
                    ReadValue(ref reader, string.Create(CultureInfo.InvariantCulture, $"{key}:{index}"));
                }

                break;
            case JsonTokenType.Null:
                break;
            case JsonTokenType.String:
                Add(key, reader.GetString() ?? "", LineAt(reader.TokenStartIndex));
                break;
            default:
                Add(key, Encoding.UTF8.GetString(reader.ValueSpan), LineAt(reader.TokenStartIndex));
                break;
        }
    }

    private void Add(string key, string value, int line)
    {
        if (!_lines.TryAdd(key, line))
        {
            throw Error(line, $"duplicate key {key}, first set on line {_lines[key]}. Remove one of them.");
        }

        // The decoder substitutes this character for bytes of another encoding, such as Windows-1252.
        if (value.Contains('\uFFFD', StringComparison.Ordinal))
        {
            throw Error(line, $"the value of {key} is not valid UTF-8. Save the file as UTF-8.");
        }

        _settings.Add(new(key, value, $"{_path}, line {line}"));
    }

    // The reader's own messages quote the rest of the file, which may hold a secret.
    private string DescribeSyntaxError(JsonException error, JsonTokenType previous)
    {
        var line = Encoding.UTF8.GetString(_json).Split('\n').ElementAtOrDefault((int)(error.LineNumber ?? 0)) ?? "";
        var bytes = Encoding.UTF8.GetBytes(line);
        var position = Math.Min((int)(error.BytePositionInLine ?? 0), bytes.Length);
        var before = Encoding.UTF8.GetString(bytes.AsSpan(0, position));
        var rest = Encoding.UTF8.GetString(bytes.AsSpan(position));
        var followsValue =
            previous
            is not (
                JsonTokenType.None
                or JsonTokenType.StartObject
                or JsonTokenType.StartArray
                or JsonTokenType.PropertyName
            );
        var cause = rest.FirstOrDefault() switch
        {
            _ when line.AsSpan().IndexOfAny("\u201C\u201D\u201E\u2018\u2019") >= 0 =>
                "typographic quotes are not valid JSON. Use straight double quotes (\")",
            '\'' => "single quotes are not valid JSON. Use double quotes (\")",
            '#' => "a comment must start with //",
            '\u00A0' => "a non-breaking space is not valid JSON. Use an ordinary space",
            _ when previous == JsonTokenType.None => "the settings must be a JSON object: { … }",
            '\0' => "a closing quote, bracket or brace is missing",
            _ when before.EndsWith('\\') => "a backslash in a text must be written twice",
            _ when previous == JsonTokenType.PropertyName =>
                "the value is not valid JSON. Write a number, true, false, or text in double quotes",
            '"' or '{' or '[' or (>= '0' and <= '9') when followsValue => "a comma is missing before this entry",
            _ => "unexpected character. Check the commas, colons, quotes and brackets",
        };
        return $"{cause} (column {before.Length + 1}).";
    }

    /// <summary>Offsets must not decrease between calls.</summary>
    private int LineAt(long offset)
    {
        _line += _json.AsSpan(_countedBytes, (int)offset - _countedBytes).Count((byte)'\n');
        _countedBytes = (int)offset;
        return _line;
    }

    private ConfigurationException Error(int line, string cause) => new($"{_path}, line {line}: {cause}");
}
