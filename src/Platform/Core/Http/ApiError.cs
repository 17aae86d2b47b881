using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Platform.Core;

/// <summary>
/// An API error: the HTTP status, a stable error code, a message with the cause and next step, and optional shell
/// commands that fix the problem.
/// </summary>
internal sealed record ApiError(int Status, string Code, string Detail, IReadOnlyList<string>? FixCommands = null)
{
    /// <summary>A heading for the message. Null uses the standard title of the status.</summary>
    public string? Title { get; init; }

    /// <summary>The message without its target, for a list that shows the same error of many targets once.</summary>
    public string? GeneralDetail { get; init; }

    /// <summary>Set if a save was refused because its form was stale.</summary>
    public EditConflict? EditConflict { get; init; }

    public static ApiError Forbidden(string code, string detail) => new(StatusCodes.Status403Forbidden, code, detail);

    public static ApiError Unavailable(string code, string detail) =>
        new(StatusCodes.Status503ServiceUnavailable, code, detail);

    public static ApiError Unprocessable(string code, string detail) =>
        new(StatusCodes.Status422UnprocessableEntity, code, detail);

    public static ApiError Conflict(string code, string detail) => new(StatusCodes.Status409Conflict, code, detail);

    public static ApiError NotFound(string code, string detail) => new(StatusCodes.Status404NotFound, code, detail);

    public static ApiError BadRequest(string code, string detail) => new(StatusCodes.Status400BadRequest, code, detail);

    public ProblemHttpResult ToProblem()
    {
        var extensions = new Dictionary<string, object?> { ["code"] = Code };
        if (FixCommands is not null)
        {
            extensions["fixCommands"] = FixCommands;
        }

        if (EditConflict is not null)
        {
            extensions["changedFields"] = EditConflict.ChangedFields;
            extensions["currentVersion"] = EditConflict.CurrentVersion;
        }

        return TypedResults.Problem(Detail, statusCode: Status, title: Title, extensions: extensions);
    }
}

internal static class ApiResultExtensions
{
    public static Results<Ok<T>, ProblemHttpResult> ToHttpResult<T>(this Result<T, ApiError> result) =>
        result.Failed ? result.Error.ToProblem() : TypedResults.Ok(result.Value);
}
