using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// The <c>/api/policy</c> endpoints: change protected targets, two-person rules and budgets at run time.
/// </summary>
internal static class PolicyApi
{
    private const int MaxBodyBytes = 256 * 1024;

    public static void MapPolicyApi(this IEndpointRouteBuilder app)
    {
        var policy = app.MapGroup("/api/policy")
            .WithTags("Safety")
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync);
        policy.MapGet("", Get).RequireAuthorization(Policies.Operator).WithSummary("Returns the active safety policy.");
        policy
            .MapPut("", SetAsync)
            .CheckReferences<PolicyReferences, Policy>()
            .RequireAuthorization(Policies.Admin)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes))
            .ProducesProblem(400)
            .ProducesProblem(403)
            .WithSummary("Replaces the safety policy. It applies immediately, including to pending requests.");
    }

    // Without its database, the kernel holds an empty policy, which must not be shown as the stored one.
    private static PolicyView Get(SafetyKernel kernel, PolicyEditor editor, VersionHeaders versions) =>
        kernel.Policy.State is null && kernel.Audit.Trouble is { } problem
            ? throw new StoreUnavailableException($"The policy cannot be read: {problem}", new IOException(problem))
            : ToView(kernel, editor, versions);

    private static async Task<Results<Ok<PolicyView>, ProblemHttpResult>> SetAsync(
        Policy request,
        SafetyKernel kernel,
        PolicyEditor editor,
        VersionHeaders versions,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        var saved = await editor.SaveAsync(
            request,
            versions.IfMatch,
            CallerFactory.CreateOperator(user, kernel),
            cancellationToken
        );
        if (saved.Failed)
        {
            return saved.Error.ToProblem();
        }

        var verdict = saved.Value;
        return verdict.Allows
            ? TypedResults.Ok(ToView(kernel, editor, versions))
            : VerdictResults.Problem(verdict, null);
    }

    private static PolicyView ToView(SafetyKernel kernel, PolicyEditor editor, VersionHeaders versions)
    {
        var policy = kernel.Policy.Current;
        versions.SendETag(editor.Track(policy));
        return new(
            policy,
            kernel.Options.Protected,
            kernel.Options.TwoPersons,
            kernel.Own,
            kernel.Policy.Version,
            kernel.Policy.State?.By,
            kernel.Policy.State?.At
        );
    }
}

/// <summary>The active safety rules.</summary>
/// <param name="Policy">The policy set by administrators, in the format that PUT accepts.</param>
/// <param name="ConfiguredProtected">The protections from the configuration, which can be changed only there.</param>
/// <param name="ConfiguredTwoPersons">The two-person rules from the configuration.</param>
/// <param name="SelfProtected">The nodes or guests on which this server was detected to run. They are also protected.</param>
/// <param name="Version">Changes with any rule or tool. Requests made under another version can no longer run.</param>
/// <param name="By">The user who set the policy, or null if only the configuration applies.</param>
/// <param name="At">When the policy was set.</param>
public sealed record PolicyView(
    Policy Policy,
    IReadOnlyList<TargetRule> ConfiguredProtected,
    IReadOnlyList<TargetRule> ConfiguredTwoPersons,
    IReadOnlyList<TargetRule> SelfProtected,
    string Version,
    string? By,
    DateTimeOffset? At
);
