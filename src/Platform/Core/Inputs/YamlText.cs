using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Jarvis.Safety;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using YamlScalar = YamlDotNet.Core.Events.Scalar;

namespace Jarvis.Platform.Core;

internal sealed record YamlError(int Line, string Message);

/// <summary>Converts YAML that a user wrote to JSON and records the line of every value.</summary>
/// <remarks>It reads parser events, because the library's document model has no depth limit and expands aliases.</remarks>
internal sealed class YamlText
{
    [Limit("Levels of nesting in a runbook or another YAML file")]
    public const int MaxDepth = 8;

    private readonly Dictionary<string, int> _lines = new(StringComparer.Ordinal);
    private readonly string _subject;
    private int _currentLine = 1;

    private YamlText(string subject) => _subject = subject;

    public JsonNode? Root { get; private set; }

    /// <summary>The reason why the text cannot be read, or null.</summary>
    public YamlError? Error { get; private set; }

    /// <param name="text">The YAML.</param>
    /// <param name="subject">What errors call the text, such as "runbook".</param>
    /// <param name="maxBytes">The size limit.</param>
    public static YamlText Parse(string text, string subject, int maxBytes)
    {
        var document = new YamlText(subject);
        try
        {
            document.Root = document.ReadDocument(text, maxBytes);
        }
        catch (YamlException e)
        {
            document.Error ??= FindTab(text, e)
                ?? new((int)Math.Max(1, e.Start.Line), $"Invalid YAML: {PlainText.Shown(e.Message, 300)}");
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // YamlDotNet's scanner throws other exception types for some malformed input.
            document.Error = new(document._currentLine, "Invalid YAML: check the brackets, quotes and indentation.");
        }

        return document;
    }

    /// <summary>Returns the line of a path such as <c>steps[0].tool</c>, or that of its nearest parent.</summary>
    public int GetLine(string path)
    {
        int line;
        while (!_lines.TryGetValue(path, out line) && path.Length > 0)
        {
            path = path[..Math.Max(0, path.LastIndexOfAny(['.', '[']))];
        }

        return Math.Max(1, line);
    }

    // The parser reports the line on which the value before the tab starts, and does not always name the tab.
    private static YamlError? FindTab(string text, YamlException exception)
    {
        var namesTab = exception.Message.Contains(" tab ", StringComparison.Ordinal);
        return text.ReplaceLineEndings("\n")
            .Split('\n')
            .Select((line, index) => (Text: line, Number: index + 1))
            .Where(line => line.Number >= exception.Start.Line && (namesTab || line.Number <= exception.End.Line))
            .Where(line => line.Text.TrimStart(' ').StartsWith('\t'))
            .Select(line => new YamlError(line.Number, "Invalid YAML: the line is indented with a tab. Use spaces."))
            .FirstOrDefault();
    }

    private JsonNode? ReadDocument(string text, int maxBytes)
    {
        if (Encoding.UTF8.GetByteCount(text) > maxBytes)
        {
            throw Refuse(1, $"The {_subject} is larger than {maxBytes / 1024} KiB.");
        }

        using var reader = new StringReader(text.TrimStart('\uFEFF'));
        var parser = new Parser(reader);
        parser.Consume<StreamStart>();
        if (!parser.TryConsume<DocumentStart>(out _))
        {
            throw Refuse(1, $"The {_subject} is empty.");
        }

        var root = ReadValue(parser, "", 1);
        parser.Consume<DocumentEnd>();
        return parser.TryConsume<DocumentStart>(out var second)
            ? throw Refuse(second.Start.Line, $"Only one YAML document is allowed in a {_subject}.")
            : root;
    }

    private JsonNode? ReadValue(Parser parser, string path, int depth)
    {
        var start = ReadNodeStart(parser);
        _lines.TryAdd(path, _currentLine);
        if (start is YamlScalar scalar)
        {
            return ConvertScalar(scalar);
        }

        if (depth > MaxDepth)
        {
            throw Refuse(_currentLine, $"The {_subject} is nested more than {MaxDepth} levels deep.");
        }

        if (start is MappingStart)
        {
            return ReadMapping(parser, path, depth);
        }

        var items = new JsonArray();
        while (!parser.TryConsume<SequenceEnd>(out _))
        {
            items.Add(ReadValue(parser, $"{path}[{items.Count}]", depth + 1));
        }

        return items;
    }

    private JsonObject ReadMapping(Parser parser, string path, int depth)
    {
        var mapping = new JsonObject();
        while (!parser.TryConsume<MappingEnd>(out _))
        {
            var start = ReadNodeStart(parser);
            if (start is not YamlScalar { Value: var key })
            {
                throw Refuse(_currentLine, "A key must be text.");
            }

            if (mapping.ContainsKey(key))
            {
                throw Refuse(_currentLine, $"The key '{PlainText.Shown(key, 60)}' is specified twice.");
            }

            var childPath = path.Length == 0 ? key : $"{path}.{key}";
            _lines[childPath] = _currentLine;
            mapping[key] = ReadValue(parser, childPath, depth + 1);
        }

        return mapping;
    }

    private NodeEvent ReadNodeStart(Parser parser)
    {
        var next = parser.Consume<ParsingEvent>();
        _currentLine = (int)next.Start.Line;
        if (next is not NodeEvent { Anchor.IsEmpty: true } node)
        {
            throw Refuse(_currentLine, "Anchors and aliases are not supported. Repeat the value instead.");
        }

        return node.Tag.IsEmpty ? node : throw Refuse(_currentLine, "YAML tags are not supported.");
    }

    // Only JSON's literals have a type, so a tag named "no" or a storage named "0755" stays text.
    private static JsonNode? ConvertScalar(YamlScalar scalar)
    {
        var text = scalar.Value;
        if (scalar.Style is not ScalarStyle.Plain)
        {
            return JsonValue.Create(text);
        }

        if (text is "" or "~" or "null")
        {
            return null;
        }

        const NumberStyles Styles = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint;
        var isNumber =
            decimal.TryParse(text, Styles, CultureInfo.InvariantCulture, out var number)
            && number.ToString(CultureInfo.InvariantCulture) == text;
        return isNumber || text is "true" or "false" ? JsonNode.Parse(text) : JsonValue.Create(text);
    }

    /// <summary>Records why valid YAML is not accepted, and returns the exception that ends parsing.</summary>
    private YamlException Refuse(long line, string message)
    {
        Error = new((int)line, message);
        return new(message);
    }
}
